package io.quorate.internal.raft;

import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * One attempt to append the {@link FormatUpgrade} to this build's version, on an operator's
 * request. Every member, with or without a vote, must first answer a new heartbeat round as such a
 * build. What a member said earlier does not count: it may have gone back to an old build since.
 */
public final class FormatUpgradeAttempt {
    /** How far an attempt has come. */
    public enum State {
        /** It waits for the members or for the commit; poll it again. */
        UNDER_WAY,
        /** The upgrade is committed, by this attempt or an earlier one. */
        DONE,
        /** Nothing was changed; {@link FormatUpgradeAttempt#refusal} says why. */
        REFUSED,
        /** Nothing was changed, as this member does not lead; the leader may be asked. */
        NOT_LEADER,
        /** This member has lost its leadership after the attempt had begun. */
        IN_DOUBT
    }

    private final Leader leader;
    private final RaftState state;
    private final FormatUpgrade upgrade;
    private final long term;
    private final long round;
    private final long deadlineNs;
    private boolean isAgreed;
    private String refusal = "";

    /** Starts an attempt, in which members have a heartbeat and an election timeout to answer. */
    public FormatUpgradeAttempt(final Raft raft) {
        leader = raft.leader;
        state = raft.state;
        deadlineNs = state.nowNs() + state.config.heartbeatNs()
                + state.config.electionTimeoutNsMax();
        upgrade = state.upgrade;
        term = state.role() == Role.LEADER ? state.term() : 0;
        round = raft.reads.lease.rounds.newest() + 1;
    }

    /** Takes the next step. Call it in each duty cycle. */
    public State poll() {
        if (upgrade.isInEffectAt(Message.NEWEST_VERSION, state.commitIndex())) {
            return State.DONE;
        }
        if (state.role() != Role.LEADER || state.term() != term) {
            if (isAgreed) {
                return State.IN_DOUBT;
            }
            return upgrade.isOldBuild(state.leaderId())      // it would ignore the request
                    ? refuse(List.of(state.leaderId()), List.of()) : State.NOT_LEADER;
        }
        if (upgrade.isInLog(Message.NEWEST_VERSION)) {
            return State.UNDER_WAY;
        }
        if (!isAgreed) {
            return askMembers();
        }
        if (leader.room(UpgradeEntry.LENGTH_MAX) > 0) {
            upgrade.append(term, Message.NEWEST_VERSION);
        }
        return State.UNDER_WAY;
    }

    /**
     * Whether all members have answered, so that the attempt can no longer be taken back: this
     * member's storage may be marked, and a later leader may commit the entry.
     */
    public boolean hasBegun() {
        return isAgreed;
    }

    private State askMembers() {
        final List<Integer> silent = state.configuration().members().stream()
                .map(Configuration.Member::id).filter(id -> id != state.id
                        && leader.tracker.progress(id).acknowledgedRound() < round)
                .toList();
        if (!silent.isEmpty() && state.nowNs() - deadlineNs < 0) {
            return State.UNDER_WAY;
        }
        final List<Integer> old = upgrade.oldBuilds();
        isAgreed = old.isEmpty() && silent.isEmpty();
        return isAgreed ? poll()
                : refuse(old, silent.stream().filter(id -> !old.contains(id)).toList());
    }

    private State refuse(final List<Integer> old, final List<Integer> silent) {
        final StringJoiner reasons = new StringJoiner("; ", "the cluster was not upgraded: ",
                "; start each of these members with the new build or remove it, and then try"
                        + " again");
        if (!old.isEmpty()) {
            reasons.add(named(old) + (old.size() == 1 ? " runs" : " run") + " an old build");
        }
        for (final int id : silent) {
            reasons.add(upgrade.name(id) + (state.membership.hasOtherStorage(
                    state.membership.slots.slotOf(id), id)
                            ? " has lost its disk, and needs \"members replace " + id + "\""
                            : " did not answer, and may be unable to read the new formats"));
        }
        refusal = reasons.toString();
        return State.REFUSED;
    }

    private String named(final List<Integer> ids) {
        return ids.stream().map(upgrade::name).collect(Collectors.joining(" and "));
    }

    /** Why the attempt was refused, with the members that stand in the way and what to do. */
    public String refusal() {
        return refusal;
    }
}
