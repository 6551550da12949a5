package io.quorate.node;

import io.quorate.raft.ChangeState;
import io.quorate.raft.Refusal;

/**
 * The outcome of a change of members.
 *
 * @param code     the index of the configuration that it began with, or a negative constant of
 *                 {@link Refusal}
 * @param state    how it ended; {@link ChangeState#NONE} if it was refused
 * @param leaderId the leader as far as it is known; 0 if there is none
 * @param remedy   what is left to do, in words; empty if nothing is
 */
public record ChangeAnswer(long code, ChangeState state, int leaderId, String remedy) {
    /** Creates an answer with the remedy for that code. */
    public ChangeAnswer(final long code, final ChangeState state, final int leaderId) {
        this(code, state, leaderId, remedy(code));
    }

    private static String remedy(final long code) {
        if (code == Refusal.QUORUM_LOST) {
            return "too few of the remaining voters are alive, or all of them have diverged; bring"
                    + " them back first, or keep other voters";
        } else if (code == Refusal.CHANGE_IN_FLIGHT) {
            return "another change of members is still in progress; wait, and try again";
        } else if (code == Refusal.STALE_CONFIGURATION) {
            return "the members have changed since they were read; read them again";
        }
        return code == Refusal.BACK_PRESSURED ? "the leader is not ready yet; try again" : "";
    }

    /** Whether the change has taken effect. */
    public boolean isDone() {
        return state == ChangeState.DONE;
    }

    @Override
    public String toString() {
        final String outcome = code < 0 ? Refusal.name(code) + ", leader " + leaderId
                : state.toString();
        return remedy.isEmpty() ? outcome : outcome + ": " + remedy;
    }
}
