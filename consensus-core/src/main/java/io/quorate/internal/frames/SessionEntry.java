package io.quorate.internal.frames;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The header of the payload of a session's entries. The stamp is the log's time, set by the leader:
 * members expire sessions by it, not by their own clocks (thesis §6.3).
 * <pre>
 *  0                8                16               24               32
 *  +----------------+----------------+----------------+----------------+---------------
 *  |    stampMs     |    session     |      seq       |firstOutstanding|  command ...
 *  +----------------+----------------+----------------+----------------+---------------
 *
 *  SESSION_OPEN:                                      32       36       40             48
 *                                                     +--------+--------+---------------+
 *                                    the limits from  |  max   | window |   timeoutMs   |
 *                                    this entry on    +--------+--------+---------------+ 56
 *                                                     |maxReply|  kept  | owner ...
 *                                                     +--------+--------+-----------
 * </pre>
 * The limits are in the log so that members with different settings decide alike. The owner's name
 * is ASCII; only a leader with keys writes it, from the upgrade on. All methods are static and
 * thread safe.
 */
public final class SessionEntry {
    /** Bytes of the reply to opening a session: its timeout in milliseconds, its window. */
    public static final int OPENED_LENGTH = 12;
    /** The length of the header before the command, in bytes. */
    public static final int HEAD_LENGTH = 32;
    /** The length of the payload that opens a session without an owner, in bytes. */
    public static final int OPEN_LENGTH = 56;
    /** The same with the longest name of an owner. */
    public static final int OPEN_LENGTH_MAX = OPEN_LENGTH + 64;
    /** {@link #maxReply}: the entry has none. */
    public static final int NO_MAX_REPLY = -1;

    private static final int STAMP_MS = 0;
    private static final int SESSION = 8;
    private static final int SEQ = 16;
    private static final int FIRST_OUTSTANDING = 24;
    private static final int MAX = 32;
    private static final int WINDOW = 36;
    private static final int TIMEOUT_MS = 40;
    private static final int MAX_REPLY = 48;             // one more than it is; 0 stands for none
    private static final int KEPT_BYTES = 52;            // 0 before the upgrade: no limit

    private SessionEntry() {
    }

    /** Whether entries of {@code type} belong to a session. */
    public static boolean isOne(final int type) {
        return type >= EntryType.SESSION_OPEN && type <= EntryType.SESSION_KEEP_ALIVE;
    }

    /** Whether entries of {@code type} begin with this header, and so tell the log's time. */
    public static boolean hasStamp(final int type) {
        return isOne(type) || type == EntryType.DATE;
    }

    /** Whether {@code length} bytes are enough for the payload of an entry of {@code type}. */
    public static boolean isWhole(final int type, final int length) {
        return length >= (type == EntryType.SESSION_OPEN ? MAX_REPLY : HEAD_LENGTH);
    }

    /** Writes the header, except for its stamp. */
    public static void write(final MutableDirectBuffer target, final int at, final long session,
            final long seq, final long firstOutstanding) {
        target.putLong(at + SESSION, session, LITTLE_ENDIAN);
        target.putLong(at + SEQ, seq, LITTLE_ENDIAN);
        target.putLong(at + FIRST_OUTSTANDING, firstOutstanding, LITTLE_ENDIAN);
    }

    /** Writes the limits for sessions, which are part of the entry that opens one. */
    public static void writeLimits(final MutableDirectBuffer target, final int at, final int max,
            final int window, final long timeoutMs) {
        target.putInt(at + MAX, max, LITTLE_ENDIAN);
        target.putInt(at + WINDOW, window, LITTLE_ENDIAN);
        target.putLong(at + TIMEOUT_MS, timeoutMs, LITTLE_ENDIAN);
    }

    /** Writes the maximum length of a reply that a session keeps. */
    public static void writeMaxReply(final MutableDirectBuffer target, final int at,
            final int maxReply) {
        target.putLong(at + MAX_REPLY, maxReply + 1L, LITTLE_ENDIAN);
    }

    /**
     * Writes the limit on the bytes of replies that all sessions keep together. Call it after
     * {@link #writeMaxReply}.
     */
    public static void writeKeptBytes(final MutableDirectBuffer target, final int at,
            final int bytes) {
        target.putInt(at + KEPT_BYTES, bytes, LITTLE_ENDIAN);
    }

    /**
     * Returns the limit on the bytes of replies that all sessions keep together; 0 for no limit.
     */
    public static int keptBytes(final DirectBuffer payload, final int at, final int length) {
        return length < OPEN_LENGTH ? 0 : payload.getInt(at + KEPT_BYTES, LITTLE_ENDIAN);
    }

    /** Writes the name of a session's owner, and returns the length of the whole payload. */
    public static int writeOwner(final MutableDirectBuffer target, final int at,
            final String owner) {
        return OPEN_LENGTH + target.putStringWithoutLengthAscii(at + OPEN_LENGTH, owner);
    }

    /** The name of the owner of the session that the entry opens; empty if it has none. */
    public static String owner(final DirectBuffer payload, final int at, final int length) {
        return length <= OPEN_LENGTH ? ""
                : payload.getStringWithoutLengthAscii(at + OPEN_LENGTH, length - OPEN_LENGTH);
    }

    /** Writes the timestamp. Call it just before the entry is appended. */
    public static void stamp(final MutableDirectBuffer target, final int at, final long stampMs) {
        target.putLong(at + STAMP_MS, stampMs, LITTLE_ENDIAN);
    }

    /** The log's time at which the leader appended the entry, in milliseconds since the epoch. */
    public static long stampMs(final DirectBuffer payload, final int at) {
        return payload.getLong(at + STAMP_MS, LITTLE_ENDIAN);
    }

    /** The id of the session: the index of the entry that opened it, plus its history's id. */
    public static long session(final DirectBuffer payload, final int at) {
        return payload.getLong(at + SESSION, LITTLE_ENDIAN);
    }

    /** The command's sequence number in its session. */
    public static long seq(final DirectBuffer payload, final int at) {
        return payload.getLong(at + SEQ, LITTLE_ENDIAN);
    }

    /** The lowest sequence number whose reply the client has not received yet. */
    public static long firstOutstanding(final DirectBuffer payload, final int at) {
        return payload.getLong(at + FIRST_OUTSTANDING, LITTLE_ENDIAN);
    }

    /** The maximum number of open sessions. */
    public static int max(final DirectBuffer payload, final int at) {
        return payload.getInt(at + MAX, LITTLE_ENDIAN);
    }

    /** The maximum number of unanswered commands of a session. */
    public static int window(final DirectBuffer payload, final int at) {
        return payload.getInt(at + WINDOW, LITTLE_ENDIAN);
    }

    /**
     * The longest reply that a session keeps, in bytes; {@link #NO_MAX_REPLY} if an earlier version
     * wrote the entry, whose payload is shorter.
     */
    public static int maxReply(final DirectBuffer payload, final int at, final int length) {
        return length < OPEN_LENGTH ? NO_MAX_REPLY
                : payload.getInt(at + MAX_REPLY, LITTLE_ENDIAN) - 1;
    }

    /** Returns how long a session may be silent before it ends, in milliseconds. */
    public static long timeoutMs(final DirectBuffer payload, final int at) {
        return payload.getLong(at + TIMEOUT_MS, LITTLE_ENDIAN);
    }
}
