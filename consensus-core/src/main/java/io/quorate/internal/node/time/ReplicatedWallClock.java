package io.quorate.internal.node.time;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Computes the date from the log's time stamps, which measure durations: it is the stamp plus an
 * offset. Each {@code WallClockEntry} names the right offset. The date jumps
 * forward to it if the entry allows that. Otherwise it drifts there, a twentieth faster or slower
 * than the stamps, so it never runs backwards. Before the first such entry the stamps are the date.
 *
 * <p>In a snapshot, its record stands among those of the sessions:
 * <pre>
 *  0        4        8                16               24               32
 *  +--------+--------+----------------+----------------+----------------+
 *  |16, kind|   0    |    sinceMs     |  fromOffsetMs  |   toOffsetMs   |
 *  +--------+--------+----------------+----------------+----------------+
 * </pre>
 */
final class ReplicatedWallClock {
    static final int KIND = 16;
    static final int RECORD_LENGTH = 32;
    /** Part of the log's format: members with different rates would see different dates. */
    private static final int MS_PER_DRIFTED_MS = 20;
    private static final int SINCE = 8;
    private static final int FROM_OFFSET = 16;
    private static final int TO_OFFSET = 24;

    private boolean isSet;
    private long sinceMs;                                // the stamp of the newest entry
    private long fromOffsetMs;                           // the offset at that stamp
    private long toOffsetMs;

    /** Whether an entry has set the wall clock. Until then the date equals the log's time stamp. */
    boolean isSet() {
        return isSet;
    }

    /** Returns what to add to the log's time stamp {@code stampMs} to get the wall clock time. */
    long offsetAt(final long stampMs) {
        if (fromOffsetMs == toOffsetMs) {
            return toOffsetMs;
        }
        final long mostMs = Math.max(0, stampMs - sinceMs) / MS_PER_DRIFTED_MS;
        return fromOffsetMs + Math.max(-mostMs, Math.min(mostMs, toOffsetMs - fromOffsetMs));
    }

    /** The offset between wall clock and log time once the current correction is complete. */
    long targetOffsetMs() {
        return toOffsetMs;
    }

    /** Initializes the clock from the first time stamp in the log. */
    void begin(final long stampMs, final long offsetMs) {
        set(stampMs, offsetMs, offsetMs);
    }

    /**
     * Starts to move the clock's offset gradually to {@code offsetMs}. If {@code isJump}, a forward
     * correction takes effect at once.
     */
    void correct(final long stampMs, final long offsetMs, final boolean isJump) {
        final long presentMs = offsetAt(stampMs);
        set(stampMs, isJump ? Math.max(presentMs, offsetMs) : presentMs, offsetMs);
    }

    private void set(final long stampMs, final long fromMs, final long toMs) {
        isSet = true;
        sinceMs = stampMs;
        fromOffsetMs = fromMs;
        toOffsetMs = toMs;
    }

    void clear() {
        set(0, 0, 0);
        isSet = false;
    }

    /** Writes the record, and returns its length. */
    int encode(final MutableDirectBuffer target, final int at) {
        target.putLong(at, KIND, LITTLE_ENDIAN);
        target.putLong(at + SINCE, sinceMs, LITTLE_ENDIAN);
        target.putLong(at + FROM_OFFSET, fromOffsetMs, LITTLE_ENDIAN);
        target.putLong(at + TO_OFFSET, toOffsetMs, LITTLE_ENDIAN);
        return RECORD_LENGTH;
    }

    void restore(final DirectBuffer record, final int at) {
        set(record.getLong(at + SINCE, LITTLE_ENDIAN),
                record.getLong(at + FROM_OFFSET, LITTLE_ENDIAN),
                record.getLong(at + TO_OFFSET, LITTLE_ENDIAN));
    }
}
