package io.quorate.internal.raft;

import io.quorate.PlantedFields;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plants bugs into a running member, which the simulator must then find, by changing private
 * fields. Methods whose effect ends with a change of members must be called in every cycle.
 */
public final class PlantedRaft {
    private PlantedRaft() {
    }

    /** A joint configuration needs only one of its two majorities. */
    public static void countsOneHalf(final Raft raft, final boolean isAfter) {
        count(raft, raft.configuration(), member -> isAfter ? member.after() == MemberRole.VOTER
                : member.before() == MemberRole.VOTER);
    }

    /** An empty member waits for silent ones only for an election timeout. */
    public static void foundsWithoutTheSilent(final Raft raft) {
        if (!raft.election.bootstrap.isOrdered()) {
            raft.election.bootstrap.order(raft.configuration().members().stream()
                    .map(Configuration.Member::id).collect(Collectors.toSet()));
        }
    }

    /** Learners count as voters, but not for themselves. */
    public static void countsLearners(final Raft raft) {
        count(raft, raft.configuration(), member -> member.isVoter()
                || member.before() == MemberRole.LEARNER && member.id() != raft.state.id);
    }

    /** A configuration takes effect only once it is committed. */
    public static void countsAsCommitted(final Raft raft) {
        count(raft, asCommitted(raft));
    }

    private static void count(final Raft raft, final Configuration configuration) {
        final MemberSlots roster = raft.membership().slots;
        PlantedFields.set(raft.membership(), "quorum", new Quorum(
                slots(configuration, roster, m -> m.before() == MemberRole.VOTER),
                slots(configuration, roster, m -> m.after() == MemberRole.VOTER)));
    }

    private static Configuration asCommitted(final Raft raft) {
        try {
            return raft.membership().asOf(raft.commitIndex());
        } catch (final NoSuchElementException e) {       // the log starts with a later snapshot
            return raft.configuration();
        }
    }

    private static void count(final Raft raft, final Configuration configuration,
            final Predicate<Configuration.Member> counts) {
        final int[] slots = slots(configuration, raft.membership().slots, counts);
        PlantedFields.set(raft.membership(), "quorum", new Quorum(slots, slots));
    }

    private static int[] slots(final Configuration configuration, final MemberSlots roster,
            final Predicate<Configuration.Member> counts) {
        return configuration.members().stream().filter(counts)
                .mapToInt(member -> roster.slotOf(member.id())).toArray();
    }

    /** The lease starts when acknowledgements arrive, not when the round was sent. */
    public static void leaseFromReceipt(final Raft raft, final long nowNs) {
        final HeartbeatSendTimes rounds = raft.reads.lease.rounds;
        Arrays.fill((long[]) PlantedFields.get(rounds, "timesNs"), nowNs);
    }

    /** A transfer of leadership never times out. */
    public static void transfersForEver(final Raft raft) {
        PlantedFields.set(raft.leader.transfer, "timeoutNs", Long.MAX_VALUE / 4);
    }

    /** A member votes although its log does not contain it. */
    public static void votesUnnamed(final Raft raft) {
        final Membership membership = raft.membership();
        if (!membership.hasBeenMember()) {
            @SuppressWarnings("unchecked")
            final Deque<Object> entries = (Deque<Object>) PlantedFields.get(membership, "entries");
            entries.addLast(PlantedFields.make(entries.getFirst(), -1L,
                    Configuration.ofVoters(List.of(raft.state.id)), false));
        }
    }

    /** A member of priority 0 never starts an election, even if there is no leader. */
    public static void vetoesItself(final Raft raft) {
        PlantedFields.set(raft.election.candidacy, "lastResortNs", Long.MAX_VALUE);
    }

    /** A recovery leaves a member at priority 0, so that it starts no election. */
    public static void recoversUnwilling(final Raft raft) {
        final Configuration recovered = raft.configuration();
        if (recovered.isForced() && ElectionPriority.priority(
                raft.membership().asOf(raft.configurationIndex() - 1),
                raft.state.id) == 0) {
            raft.election.timer.waitForLeader();
        }
    }

    /** A leader takes answered heartbeats for progress. */
    public static void neverGivesWay(final Raft raft) {
        PlantedFields.set(raft.leader.stall, "stallNs", Long.MAX_VALUE);
    }

    /** A member takes over without having asked whether it reaches a majority. */
    public static void takesOverBlindly(final Raft raft) {
        for (int slot = 0; slot < MemberSlots.CAPACITY; slot++) {
            raft.follower.majority.onAnswer(slot);
        }
    }

    /** Of the rejections of one cycle the last is sent. Call it before each append. */
    public static void rejectsOnlyTheLast(final Raft raft, final AppendEntries next) {
        if (next.prevIndex() > raft.commitIndex()
                && !raft.state.log.holds(next.prevIndex(), next.prevTerm())) {
            PlantedFields.set(raft.follower, "rejectedPrev", -1L);
        }
    }

    /** A founder goes on waiting for the log that the operator has given up. */
    public static void remembersTheLostLog(final Raft raft) {
        if (raft.role() == Role.LEADER && raft.configurationIndex() == 0
                && raft.state.logHolder() == 0) {
            raft.state.storeLogHolder(raft.state.id % raft.configuration().members().size() + 1);
        }
    }

    /** A candidate yields to a preferred one every time. */
    public static void makesWayAgain(final Raft raft) {
        PlantedFields.set(raft.election.timer, "hasYielded", false);
    }

    /**
     * A leader keeps what it knows of a member's log after the removal of that member.
     *
     * @param matches the match indexes of the last cycle, by member; of one leader in one term
     */
    public static void remembersRemoved(final Raft raft, final Map<Integer, Long> matches) {
        for (final ReplicationProgress peer : raft.leader.tracker.peers()) {
            final long match = Math.max(peer.matchIndex(), matches.getOrDefault(peer.id, 0L));
            matches.put(peer.id, match);
            if (peer.matchIndex() < match) {
                peer.matched(match, match);
            }
        }
    }

    /** A leader accepts replies from before their sender was removed and added again. */
    public static void hearsRemoved(final Raft raft) {
        for (final ReplicationProgress peer : raft.leader.tracker.peers()) {
            PlantedFields.set(peer, "firstRound", 0L);
        }
    }

    /** A transfer goes on after its target was removed, and waits for its log for ever. */
    public static void transfersToRemoved(final Raft raft) {
        final ReplicationProgress target =
                (ReplicationProgress) PlantedFields.get(raft.leader.transfer,
                        "target");
        final boolean isWaiting = raft.role() == Role.LEADER
                && raft.transferOutcome() == TransferOutcome.UNDER_WAY;
        final Configuration.Member member =
                isWaiting ? raft.configuration().member(target.id) : null;
        if (isWaiting && (member == null || member.after() != MemberRole.VOTER)) {
            final ReplicationProgress never = new ReplicationProgress(raft.state.id,
                    MemberSlots.SELF, raft.state.config);
            never.begin(1, 0, raft.state.nowNs());
            PlantedFields.set(raft.leader.transfer, "target", never);
        }
    }
}
