package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns who leads. Only one member at a time
 * should act on the world outside, such as run a job or call another system; this tells it when.
 *
 * <p>Called by the node's thread between commands, and differently on each member: change nothing
 * here that {@link StateMachine#apply} depends on. A member learns late that it was replaced, so an
 * old and a new leader may overlap for a moment. Let the outside world refuse the one with the
 * lower term.
 */
public interface LeadershipListener {
    /**
     * Called when this member leads and has applied all commands of earlier leaders.
     *
     * @param term rises with each leader
     */
    default void onLeading(final long term) {
    }

    /** Called when this member's leadership in that term ends, or its node stops. */
    default void onLeadingEnded(final long term) {
    }

    /**
     * Called when this member follows another member. Also called after a state was restored, with
     * a leader that the state machine may know already.
     *
     * @param leaderId the leader; 0 while none is known
     * @param term     the newest term that this member knows
     */
    default void onFollowing(final int leaderId, final long term) {
    }
}
