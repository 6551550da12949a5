package io.quorate.internal.messages;

/**
 * How a member tells its clients of a new leader. A client asks for that with the correlation id
 * {@link #POLL} in its regular request for the members. The notice is a further {@code ClientReply}
 * with the id {@link #CORRELATION}: it names the leader, and its index is the term.
 *
 * <p>A poll of the level {@link #ALSO_BUSY} also asks for notices with the id {@link #BUSY}. They
 * say that the sender is alive, but waits for its state machine. A leader sends them to all who
 * have asked. Any member sends them to the client whose query it is running, and their index is
 * then that query's correlation id. Otherwise it is 0.
 */
public final class LeaderNotice {
    /** No call has a correlation id below 0. */
    public static final long POLL = Long.MIN_VALUE + 1;
    public static final long CORRELATION = Long.MIN_VALUE + 2;
    public static final long BUSY = Long.MIN_VALUE + 3;
    public static final int ALSO_BUSY = 1;

    private LeaderNotice() {
    }
}
