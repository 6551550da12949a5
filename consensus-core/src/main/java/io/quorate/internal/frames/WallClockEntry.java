package io.quorate.internal.frames;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The payload of an entry that relates the date to the log's time stamps, which measure durations.
 * It starts with the header of a {@link SessionEntry} of no session, and so has a stamp of its own.
 * <pre>
 *  0                8                32               40               48
 *  +----------------+-------  -------+----------------+----------------+
 *  |    stampMs     |       0        |    offsetMs    |  1 for a jump  |
 *  +----------------+-------  -------+----------------+----------------+
 * </pre>
 * The first one of a new history has 8 more bytes: the leader's {@code locks.max-timeout} in
 * milliseconds. All methods are static and thread safe.
 */
public final class WallClockEntry {
    /** The length of the payload in bytes. */
    public static final int LENGTH = 48;

    /** The length of the payload that dates a new history. */
    public static final int HISTORY_LENGTH = LENGTH + Long.BYTES;

    private static final int OFFSET_MS = SessionEntry.HEAD_LENGTH;
    private static final int JUMP = OFFSET_MS + Long.BYTES;

    private WallClockEntry() {
    }

    /** Writes a date entry's payload at offset 0; see {@link #offsetMs} and {@link #isJump}. */
    public static void write(final MutableDirectBuffer target, final long stampMs,
            final long offsetMs, final boolean isJump) {
        SessionEntry.stamp(target, 0, stampMs);
        SessionEntry.write(target, 0, 0, 0, 0);
        target.putLong(OFFSET_MS, offsetMs, LITTLE_ENDIAN);
        target.putLong(JUMP, isJump ? 1 : 0, LITTLE_ENDIAN);
    }

    /** Extends the payload at offset 0 to {@link #HISTORY_LENGTH}. */
    public static void writeLockWaitMs(final MutableDirectBuffer target, final long waitMs) {
        target.putLong(LENGTH, waitMs, LITTLE_ENDIAN);
    }

    /** Returns how long a new history grants no lock, from a payload of {@link #HISTORY_LENGTH}. */
    public static long lockWaitMs(final DirectBuffer payload, final int at) {
        return payload.getLong(at + LENGTH, LITTLE_ENDIAN);
    }

    /** Returns the milliseconds to add to an entry's timestamp to get the right date. */
    public static long offsetMs(final DirectBuffer payload, final int at) {
        return payload.getLong(at + OFFSET_MS, LITTLE_ENDIAN);
    }

    /**
     * Returns whether the date may jump forward to this entry's value instead of drifting there.
     * That is allowed when a majority of the clocks agree on it.
     */
    public static boolean isJump(final DirectBuffer payload, final int at) {
        return payload.getLong(at + JUMP, LITTLE_ENDIAN) == 1;
    }
}
