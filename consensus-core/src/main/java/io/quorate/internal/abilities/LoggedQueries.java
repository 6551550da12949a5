package io.quorate.internal.abilities;

import org.agrona.DirectBuffer;

/**
 * Lets a state machine name the queries that go through the log, such as a watch's subscription.
 * The member submits such a query as its own command, so the client needs only the right to read.
 * It must therefore change no user data and take bounded room. It may be applied more than once.
 */
@FunctionalInterface
public interface LoggedQueries {
    /** Whether to submit this query as a command. The state may be stale, or partly restored. */
    boolean isLogged(DirectBuffer query, int offset, int length);
}
