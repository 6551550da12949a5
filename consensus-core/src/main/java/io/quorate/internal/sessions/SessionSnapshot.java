package io.quorate.internal.sessions;

import static io.quorate.internal.sessions.SessionRegistry.NONE;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.session.SessionLimits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A copy of the session table for a snapshot, as a sequence of items:
 * <pre>
 *  0        4        8                16               24               32               40
 *  +--------+--------+----------------+----------------+----------------+----------------+
 *  | HEAD   |  max   | window |maxReply|    nowMs      |   timeoutMs    |
 *  | KEPT   | bytes  |
 *  | SKIPPED| timers |     index      |
 *  | SESSION|   0    |       id       |    heardMs     |     first      |     newest     |
 *  | OWNER  | length |  name ...
 *  | ANSWER | length |      seq       |     index      |  bytes ...
 *  +--------+--------+----------------+----------------+---------------------------------
 * </pre>
 * {@code maxReply} is stored plus 1, and 0 for none. {@code first} is the session's first
 * outstanding number, {@code newest} the last executed. The {@code length} of a reply that was too
 * long to keep is -1, that of a skipped command -2, that of one without room -3. {@code KEPT} is
 * there once the log has limited the bytes of replies. {@code OWNER} follows a session that has
 * one. {@code timers} is 1 if the skipped entry's timers were dropped; older builds write 0
 * and ignore it. {@link HistoryState} has an item of its own. A record contains whole items. The
 * copy of 10,000 sessions with ten replies each has about 6 MB and takes about as many
 * milliseconds.
 */
final class SessionSnapshot implements SnapshotView {
    private static final int HEAD = 1;
    private static final int SESSION = 2;
    private static final int ANSWER = 3;
    private static final int SKIPPED = 4;
    private static final int KEPT_BYTES = 18;
    private static final int OWNER = 19;
    private static final int ANSWER_LENGTH = 24;
    private static final int HEAD_LENGTH = 32;
    private static final int SESSION_LENGTH = 40;
    private static final int SKIPPED_LENGTH = 16;
    private static final int KEPT_BYTES_LENGTH = 8;
    private static final int OWNER_LENGTH = 8;
    private static final int RECORD_BYTES = 64 << 10;

    private final ExpandableDirectByteBuffer copy = new ExpandableDirectByteBuffer(4096);
    private final int length;
    private int at;

    SessionSnapshot(final SessionTable table) {
        length = table.encode(copy);
    }

    @Override
    public boolean write(final SnapshotSink sink, final int maxBytes) {
        final int limit = at + Math.min(maxBytes, length);
        while (at < length && at < limit) {
            final int begin = at;
            while (at < length && at - begin < RECORD_BYTES) {
                at += lengthAt(copy, at);
            }
            sink.put(copy, begin, at - begin);
        }
        return at >= length;
    }

    @Override
    public void close() {
        at = length;
    }

    private static int lengthAt(final DirectBuffer items, final int at) {
        final int kind = items.getInt(at, LITTLE_ENDIAN);
        final int length = items.getInt(at + 4, LITTLE_ENDIAN);
        return switch (kind) {
            case HEAD -> HEAD_LENGTH;
            case SESSION -> SESSION_LENGTH;
            case SKIPPED -> SKIPPED_LENGTH;
            case KEPT_BYTES -> KEPT_BYTES_LENGTH;
            case HistoryState.KIND -> HistoryState.ITEM_LENGTH;
            case OWNER -> OWNER_LENGTH + length;
            case ANSWER -> ANSWER_LENGTH + Math.max(0, length);
            default -> throw new IllegalStateException(
                    "a snapshot of sessions has an item of unknown kind " + kind);
        };
    }

    /**
     * Writes all items from offset 0 on, and returns their length. A limit of bytes and an owner
     * are written only where there is one, as old builds do not know these items.
     */
    static int write(final SessionTable table, final MutableDirectBuffer out) {
        int at = writeHead(table, out);
        final SessionRegistry sessions = table.sessions;
        for (int slot = sessions.oldest(); slot != NONE; slot = sessions.newer[slot]) {
            at = writeSession(sessions, slot, out, at);
            for (int reply = table.firstKeptReply(slot); reply != CachedReplies.NONE;
                    reply = table.replies.next(reply)) {
                at = writeReply(table.replies, reply, out, at);
            }
        }
        return at;
    }

    /** Writes the items that belong to no session from offset 0 on, and returns their length. */
    static int writeHead(final SessionTable table, final MutableDirectBuffer out) {
        final SessionLimits limits = table.areLimitsOfLog ? table.limits : SessionLimits.usual();
        int at = putInts(out, 0, HEAD, limits.maxSessions());
        at = putInts(out, at, limits.window(), table.maxReply() + 1);
        at = putLongs(out, at, table.nowMs, limits.timeoutMs());
        if (table.keptBytesMax != 0) {
            at = putInts(out, at, KEPT_BYTES, table.keptBytesMax);
        }
        at = table.history().write(out, at);
        for (final long index : table.skipped) {
            at = putInts(out, at, SKIPPED, table.hasDroppedTimers(index) ? 1 : 0);
            out.putLong(at, index, LITTLE_ENDIAN);
            at += Long.BYTES;
        }
        return at;
    }

    /** Writes a session and its owner; returns where the next item begins. */
    static int writeSession(final SessionRegistry sessions, final int slot,
            final MutableDirectBuffer out, final int begin) {
        int at = putInts(out, begin, SESSION, 0);
        at = putLongs(out, at, sessions.ids[slot], sessions.heardMs[slot]);
        at = putLongs(out, at, sessions.firstOutstanding[slot], sessions.lastExecuted[slot]);
        final String owner = sessions.owner(slot);
        if (!owner.isEmpty()) {
            at = putInts(out, at, OWNER, owner.length());
            at += out.putStringWithoutLengthAscii(at, owner);
        }
        return at;
    }

    /** Writes a reply; returns where the next item begins. */
    static int writeReply(final CachedReplies replies, final int reply,
            final MutableDirectBuffer out, final int begin) {
        int at = putInts(out, begin, ANSWER, replies.length(reply));
        at = putLongs(out, at, replies.seq(reply), replies.index(reply));
        replies.copyTo(reply, out, at);
        return at + Math.max(0, replies.length(reply));
    }

    private static int putInts(final MutableDirectBuffer out, final int at, final int first,
            final int second) {
        out.putInt(at, first, LITTLE_ENDIAN);
        out.putInt(at + Integer.BYTES, second, LITTLE_ENDIAN);
        return at + 2 * Integer.BYTES;
    }

    private static int putLongs(final MutableDirectBuffer out, final int at, final long first,
            final long second) {
        out.putLong(at, first, LITTLE_ENDIAN);
        out.putLong(at + Long.BYTES, second, LITTLE_ENDIAN);
        return at + 2 * Long.BYTES;
    }

    /** Adds the item at {@code at} to the table; returns where the next one begins. */
    static int read(final SessionTable table, final DirectBuffer in, final int at) {
        final int next = at + lengthAt(in, at);
        final int value = in.getInt(at + 4, LITTLE_ENDIAN);
        switch (in.getInt(at, LITTLE_ENDIAN)) {
            case HEAD -> {
                table.areLimitsOfLog = true;
                table.limits = new SessionLimits(value, in.getInt(at + 8, LITTLE_ENDIAN),
                        in.getLong(at + 24, LITTLE_ENDIAN));
                table.limitReplies(in.getInt(at + 12, LITTLE_ENDIAN) - 1);
                table.nowMs = in.getLong(at + 16, LITTLE_ENDIAN);
            }
            case SESSION -> {
                table.add(in.getLong(at + 8, LITTLE_ENDIAN), in.getLong(at + 16, LITTLE_ENDIAN));
                table.sessions.firstOutstanding[table.slot] = in.getLong(at + 24, LITTLE_ENDIAN);
                table.sessions.lastExecuted[table.slot] = in.getLong(at + 32, LITTLE_ENDIAN);
            }
            case OWNER -> table.own(in.getStringWithoutLengthAscii(at + OWNER_LENGTH, value));
            case HistoryState.KIND -> table.history().read(in, at);
            case KEPT_BYTES -> table.limitKeptBytes(value);
            case SKIPPED -> {
                final long index = in.getLong(at + 8, LITTLE_ENDIAN);
                table.skipped(index);
                if (value != 0) {
                    table.dropTimers(index);
                }
            }
            default -> table.replies.append(table.slot, in.getLong(at + 8, LITTLE_ENDIAN), 0,
                    in.getLong(at + 16, LITTLE_ENDIAN), in, at + ANSWER_LENGTH, value);
        }
        return next;
    }
}
