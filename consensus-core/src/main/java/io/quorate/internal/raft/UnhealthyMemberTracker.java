package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.MemberProblem;
import io.quorate.raft.Role;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members that the leader cannot count on, and why. A leader sees them itself, and names one of
 * them in each heartbeat round, in turn. So followers know them too, and a member that has lost its
 * disk learns it, though it gets no entries. Only the node's thread may call this.
 */
public final class UnhealthyMemberTracker {
    private final RaftState state;
    private final ProgressTracker tracker;
    // by a member's tag
    private final MemberProblem[] reported = new MemberProblem[AppendEntries.TAGS];
    private final long[] reportedNs = new long[AppendEntries.TAGS];
    private long reportedTerm;                           // of the leader that reported last
    private boolean isLeaderDegraded;
    private boolean hasLeaderHeardAll;

    UnhealthyMemberTracker(final RaftState state, final ProgressTracker tracker) {
        this.state = state;
        this.tracker = tracker;
        Arrays.fill(reported, MemberProblem.NONE);
    }

    /** Records which member has a problem, according to a leader's message. */
    void onAppendEntries(final AppendEntries message) {
        reportedTerm = message.term();
        isLeaderDegraded = message.isDegraded();
        hasLeaderHeardAll = message.hasHeardAll();
        if (message.trouble() != MemberProblem.NONE) {
            reported[message.troubledTag()] = message.trouble();
            reportedNs[message.troubledTag()] = state.nowNs();
        }
    }

    /**
     * Whether a voter has been silent for the shortest election timeout, or has not applied entries
     * that were committed that long ago, or has yet to store an entry of the leader's term.
     * Followers return what their leader reported last.
     */
    public boolean isDegraded() {
        return state.isStalled || (state.role() == Role.LEADER ? tracker.isDegraded()
                : isLeaderDegraded || reportedTerm != state.term());
    }

    /** Whether all members are known to follow the leader, so that none can have been recovered. */
    public boolean isComplete() {
        return state.leaderId() != 0 && !isDegraded()
                && (state.role() == Role.LEADER ? tracker.hasHeardAll() : hasLeaderHeardAll);
    }

    /** Returns what is wrong with member {@code id}, as far as this member knows. */
    public MemberProblem of(final int id) {
        if (id == state.id && state.isSurelyDisplaced()) {
            return MemberProblem.DISPLACED;
        }
        if (state.role() == Role.LEADER) {
            return tracker.troubleOf(id);
        }
        final int tag = AppendEntries.tagOf(id);
        return state.leaderId() == 0 || state.nowNs() - reportedNs[tag] > turnNs()
                || isAmbiguous(id) ? MemberProblem.NONE : reported[tag];
    }

    /** Returns how long a leader needs at most to notice a problem and to report it. */
    public long turnNs() {
        return state.config.electionTimeoutNsMax()
                + state.configuration().members().size() * state.config.heartbeatNs();
    }

    private boolean isAmbiguous(final int id) {
        for (int i = 0; i < state.configuration().members().size(); i++) {
            final int other = state.configuration().members().get(i).id();
            if (other != id && AppendEntries.tagOf(other) == AppendEntries.tagOf(id)) {
                return true;
            }
        }
        return false;
    }

    /** All members with which something is wrong, by id; allocates. */
    public SortedMap<Integer, MemberProblem> all() {
        final SortedMap<Integer, MemberProblem> all = new TreeMap<>();
        all.put(state.id, of(state.id));
        state.configuration().members().forEach(member -> all.put(member.id(), of(member.id())));
        all.values().removeIf(trouble -> trouble == MemberProblem.NONE);
        if (state.role() == Role.LEADER) {
            tracker.addAwaited(all);
        }
        return all;
    }
}
