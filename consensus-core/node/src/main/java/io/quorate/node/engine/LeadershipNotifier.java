package io.quorate.node.engine;

import io.quorate.port.LeadershipListener;
import io.quorate.port.StateMachine;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;

/**
 * Tells a state machine who leads. Leadership is reported once the leader's first entry is applied:
 * all commands of earlier leaders are applied then.
 */
final class LeadershipNotifier {
    private static final int UNKNOWN = -1;

    private final Raft raft;
    private final LeadershipListener listener;           // null if the state machine has none
    private long leadingTerm;                            // 0 unless it was told that it leads
    private long followedTerm;
    private int leaderId = UNKNOWN;                      // the leader that it was told
    private long restoredIndex;                          // of the snapshot restored last

    LeadershipNotifier(final Raft raft, final StateMachine stateMachine) {
        this.raft = raft;
        listener = stateMachine.ability(LeadershipListener.class);
    }

    /**
     * Reports what has changed. Call it in each cycle, after entries were applied.
     *
     * @param appliedTerm the term of the last leader whose first entry is applied
     * @param restored    the index of the newest restored snapshot; after a restore the leader is
     *                    reported again
     */
    void notifyChanges(final long appliedTerm, final long restored) {
        if (listener == null) {
            return;
        }
        if (restored != restoredIndex) {
            restoredIndex = restored;
            leaderId = UNKNOWN;
        }
        final boolean isLeader = raft.role() == Role.LEADER;
        if (leadingTerm != 0 && !(isLeader && raft.term() == leadingTerm)) {
            stop();
        }
        if (isLeader) {
            if (leadingTerm == 0 && appliedTerm == raft.term()) {
                leadingTerm = raft.term();
                leaderId = UNKNOWN;
                listener.onLeading(leadingTerm);
            }
        } else if (raft.leaderId() != leaderId || raft.term() != followedTerm) {
            leaderId = raft.leaderId();
            followedTerm = raft.term();
            listener.onFollowing(leaderId, followedTerm);
        }
    }

    /**
     * Tells the state machine that this member's leadership has ended, also when the node stops.
     */
    void stop() {
        if (leadingTerm != 0) {
            final long term = leadingTerm;
            leadingTerm = 0;
            listener.onLeadingEnded(term);
        }
    }
}
