package io.quorate.internal.frames;

/**
 * Fits the length of a sender's batches to the speed of its link. A receiver can acknowledge only a
 * whole message, so a batch that takes a slow link seconds would let the sender's timeouts pass.
 * The limit is half of what was acknowledged within the last 50 to 100 ms.
 */
public final class BatchLimit {
    /** The limit after a pause and on the slowest links, in bytes. */
    public static final int SHORTEST = 8 << 10;
    private static final long INTERVAL_NS = 50_000_000;

    private long intervalStartNs;
    private long bytesNow;               // acknowledged in this interval
    private long bytesBefore;            // in the one before it, scaled to its proper length

    /** Records that the receiver has acknowledged that many further bytes. */
    public void onAcknowledged(final int bytes) {
        bytesNow += bytes;
    }

    /** Returns the length of the next batch in bytes, which is {@code capacity} at most. */
    public int bytes(final int capacity, final long nowNs) {
        final long elapsedNs = Math.abs(nowNs - intervalStartNs);    // the clock may begin below 0
        if (elapsedNs >= INTERVAL_NS) {
            bytesBefore = (long) ((double) bytesNow * INTERVAL_NS / elapsedNs);
            bytesNow = 0;
            intervalStartNs = nowNs;
        }
        return (int) Math.min(capacity, Math.max(SHORTEST, (bytesBefore + bytesNow) / 2));
    }
}
