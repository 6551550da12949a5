package io.quorate.internal.aeron.streams;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Computes Aeron's stream and session ids. The stream id stands for a cluster, sender, receiver and
 * lane. The session id tells which of the sender's publications is the newest:
 * <pre>
 *  31                                           6 5           0
 *  +---------------------------------------------+-------------+
 *  | start of the incarnation, in units of 8 ms  | publication |
 *  +---------------------------------------------+-------------+
 * </pre>
 * Both fields wrap around, so a session counts as older only than one that began within the next
 * hour. If a clock was set back, the newer session is the one that is open when the other has
 * ended.
 */
public final class StreamIds {
    /** Votes, heartbeats and replies. */
    public static final int CONTROL = 0;
    /** Entries. */
    public static final int BULK = 1;
    /** Clients' requests to a member. */
    public static final int CLIENTS = 0;   // the sender's id is 0
    /**
     * The term length in bytes of the streams from and to a client. A message is at most an eighth
     * of it: long requests get a longer one, long replies are sent as {@link ChunkedMessage}.
     */
    public static final int CLIENT_TERM = 1 << 20;
    /** Stands for an unknown incarnation. */
    public static final int NO_INCARNATION = -1;

    private static final int PUBLICATION_BITS = 6;
    private static final int INCARNATION_UNIT_MS = 8;
    private static final int INCARNATION_MASK = -1 >>> PUBLICATION_BITS;
    private static final int HOUR = 3_600_000 / INCARNATION_UNIT_MS << PUBLICATION_BITS;
    private static final AtomicInteger NEWEST_INCARNATION = new AtomicInteger();

    private StreamIds() {
    }

    public static int streamId(final long clusterId, final int from, final int to, final int lane) {
        return (int) mix(mix(mix(clusterId) + from) + 2L * to + lane);
    }

    /** Returns the stream id for the answers to handshakes. */
    public static int ofAnswers(final long clusterId, final int from, final int to) {
        return streamId(~clusterId, from, to, CONTROL);
    }

    /**
     * Mixes {@code value} so that each of its bits affects all result bits (the finalizer of
     * SplitMix64).
     */
    private static long mix(final long value) {
        final long once = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        final long twice = (once ^ once >>> 27) * 0x94d049bb133111ebL;
        return twice ^ twice >>> 31;
    }

    /** Returns a new incarnation number, based on the current time and unique in this JVM. */
    public static int newIncarnation() {
        final int now = (int) (System.currentTimeMillis() / INCARNATION_UNIT_MS) & INCARNATION_MASK;
        return NEWEST_INCARNATION.updateAndGet(newest ->
                newest - now >= 0 && newest - now < HOUR ? newest + 1 & INCARNATION_MASK : now);
    }

    public static int sessionId(final int incarnation, final int publication) {
        return (incarnation << PUBLICATION_BITS) + publication;
    }

    /** The sender's incarnation, from a session id. */
    public static int incarnation(final int sessionId) {
        return sessionId >>> PUBLICATION_BITS;
    }

    /** Whether session {@code sessionId} is older than {@code other}, by less than an hour. */
    public static boolean isOlder(final int sessionId, final int other) {
        final int ahead = other - sessionId;
        return ahead > 0 && ahead < HOUR;
    }
}
