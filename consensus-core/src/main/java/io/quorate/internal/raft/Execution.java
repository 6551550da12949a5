package io.quorate.internal.raft;

import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.raft.Role;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How far the state machines have come: the node reports its own, and a leader learns the others'.
 * So a leader that is slow alone can give way, and one that is as slow as all others stays.
 */
public final class Execution {
    private final Raft raft;
    private final RaftState state;

    Execution(final Raft raft) {
        this.raft = raft;
        state = raft.state;
    }

    /**
     * Reports this member's state machine.
     *
     * @param isStalled whether it has been in one call for an election timeout. The member then
     *                  counts as behind, and starts no election
     */
    public void report(final long appliedIndex, final boolean isStalled) {
        state.appliedIndex = appliedIndex;
        state.isStalled = isStalled;
    }

    /** Reports what this member knows of the next entry to apply. Its leader is told. */
    public void reportHeld(final HeldEntryState ofNext) {
        state.heldEntry = ofNext;
    }

    /**
     * Returns what this leader knows of each member and that entry, by id. A member that has not
     * answered lately counts as not paused. Allocates.
     */
    public SortedMap<Integer, HeldEntryState> statesOf(final long index) {
        final SortedMap<Integer, HeldEntryState> states = new TreeMap<>();
        states.put(state.id, stateOf(index, state.appliedIndex, state.heldEntry));
        for (final ReplicationProgress peer : raft.leader.tracker.peers()) {
            if (state.configuration().member(peer.id) != null) {
                states.put(peer.id, stateOf(index, peer.appliedIndex(),
                        isHeard(peer) ? peer.heldEntry() : HeldEntryState.NOT_PAUSED));
            }
        }
        return states;
    }

    private static HeldEntryState stateOf(final long index, final long appliedIndex,
            final HeldEntryState ofNext) {
        return appliedIndex >= index ? HeldEntryState.EXECUTED
                : appliedIndex == index - 1 ? ofNext : HeldEntryState.NOT_PAUSED;
    }

    private boolean isHeard(final ReplicationProgress peer) {
        return state.nowNs() - peer.contactNs() < state.config.electionTimeoutNsMin();
    }

    /** Whether this member leads, and hears another voter that has applied that entry. */
    public boolean isAppliedElsewhere(final long index) {
        for (final ReplicationProgress peer : raft.leader.tracker.peers()) {
            if (state.role() == Role.LEADER && hasApplied(peer, index)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasApplied(final ReplicationProgress peer, final long index) {
        return state.membership.quorum().includes(peer.slot) && peer.appliedIndex() >= index
                && isHeard(peer);
    }

    /** Starts a transfer to the best voter that has applied that entry; false if it cannot. */
    public boolean transferToOneWith(final long index) {
        return raft.leader.transfer.begin(0, Stream.of(raft.leader.tracker.peers())
                .filter(peer -> hasApplied(peer, index)).toArray(ReplicationProgress[]::new)) > 0;
    }

    /** Makes this leader step down, so that even a voter that it would not choose can take over. */
    public void resign() {
        raft.election.resign(RoleChangeReason.STATE_MACHINE_HANGS);
    }

    /** Appends a no-op that ends an interval to compare; false if this member cannot do so now. */
    public boolean endInterval() {
        return state.upgrade.isInLog(ExecutionComparison.FIRST_VERSION)
                && state.configuration().members().size() > 1
                && raft.room(UpgradeEntry.LENGTH_MAX) > 0 && state.upgrade.appendNoOp(state.term());
    }
}
