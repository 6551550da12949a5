package io.quorate.port;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Optional: a {@link StateMachine} that implements this lets a query wait until there is something
 * to tell, so that clients learn of a change at once and need not poll for it. The member holds
 * such a query, and passes it to {@link StateMachine#query} when the wait has ended. It may end a
 * wait early, as when it holds too many.
 */
public interface WaitingStateMachine {
    /**
     * What a query waits for.
     *
     * @param topic any object; topics are compared by {@code equals}
     * @param maxMs the longest wait, in milliseconds. Keep it well below the client's response
     *              timeout, or the client takes the member for silent
     */
    record Wait(Object topic, long maxMs) {
    }

    /**
     * Gives the state machine a callback that wakes the queries waiting on a topic. Called once,
     * before anything else.
     *
     * @param waker ends the waits for a topic; call it on the node's thread, as entries are applied
     */
    void useWaker(Consumer<Object> waker);

    /**
     * Returns what a query must wait for before it is answered. Must not change the state. Called
     * once for each query, when the state is current enough for its read level. An exception fails
     * only this query.
     *
     * @return null to answer it now
     */
    Wait waitOf(DirectBuffer query, int offset, int length);
}
