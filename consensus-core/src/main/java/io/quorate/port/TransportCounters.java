package io.quorate.port;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Counts frames that a transport could not deliver, reconnections and errors, since it was opened.
 * The transport's thread writes the counts; any thread may read them.
 */
public final class TransportCounters {
    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int LOST = 0;
    private static final int REFUSED = 1;
    private static final int RECONNECTS = 2;
    private static final int ERRORS = 3;
    private static final int REJECTED = 4;
    private static final int EXPELLED = 5;

    private final long[] counts = new long[6];

    /** Frames that were dropped because the peer was not connected. */
    public long lost() {
        return get(LOST);
    }

    /** Frames that were not accepted because the connection to the peer was full. */
    public long refused() {
        return get(REFUSED);
    }

    /** Connections to peers that were opened again after the first time. */
    public long reconnects() {
        return get(RECONNECTS);
    }

    /** Errors that the transport's media driver or sockets have reported. */
    public long errors() {
        return get(ERRORS);
    }

    /**
     * Frames that a member with keys has dropped unread: damaged, repeated, sealed with no listed
     * key, or in clear text where that is not accepted.
     */
    public long rejected() {
        return get(REJECTED);
    }

    /**
     * Connections that a member has closed or refused because they were too many, spoke another
     * protocol, did not say who they were, or did not read their replies.
     */
    public long expelled() {
        return get(EXPELLED);
    }

    /** Counts an expelled connection. */
    public void onExpelled() {
        increment(EXPELLED);
    }

    /** Counts a rejected frame. */
    public void onRejected() {
        increment(REJECTED);
    }

    /** Counts a lost frame. */
    public void onLost() {
        increment(LOST);
    }

    /** Counts a refused frame. */
    public void onRefused() {
        increment(REFUSED);
    }

    /** Counts a reconnection. */
    public void onReconnect() {
        increment(RECONNECTS);
    }

    /** Counts an error. */
    public void onError() {
        increment(ERRORS);
    }

    private long get(final int counter) {
        return (long) COUNT.getAcquire(counts, counter);
    }

    private void increment(final int counter) {
        COUNT.setRelease(counts, counter, counts[counter] + 1);   // one writer: no atomic add
    }
}
