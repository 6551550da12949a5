package io.quorate.wire;

import io.quorate.Internal;

/**
 * How a member tells its clients of a new leader. A client asks for that with the correlation id
 * {@link #POLL} in its regular request for the members. The notice is a further {@link ClientReply}
 * with the id {@link #CORRELATION}: it names the leader, and its index is the term. Older clients
 * poll with another id and get none, and older members send none.
 */
@Internal
public final class LeaderNotice {
    /** No call has a correlation id below 0. */
    public static final long POLL = Long.MIN_VALUE + 1;
    public static final long CORRELATION = Long.MIN_VALUE + 2;

    private LeaderNotice() {
    }
}
