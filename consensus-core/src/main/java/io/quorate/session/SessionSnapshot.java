package io.quorate.session;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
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
 *  | SKIPPED|   0    |     index      |
 *  | SESSION|   0    |       id       |    heardMs     |     first      |     newest     |
 *  | OWNER  | length |  name ...
 *  | ANSWER | length |      seq       |     index      |  bytes ...
 *  +--------+--------+----------------+----------------+---------------------------------
 * </pre>
 * {@code maxReply} is stored plus 1, and 0 for none. {@code first} is the session's first
 * outstanding number, {@code newest} the last executed. The {@code length} of a reply that was too
 * long to keep is -1, that of a skipped command -2, that of one without room -3. {@code KEPT} is
 * there once the log has limited the bytes of replies. {@code OWNER} follows a session that has
 * one. A record contains whole items. The copy of 10,000 sessions with ten replies each has about 6
 * MB and takes about as many milliseconds.
 */
final class SessionSnapshot implements SnapshotView {
    static final int HEAD = 1;
    static final int SESSION = 2;
    static final int ANSWER = 3;
    static final int SKIPPED = 4;
    static final int KEPT_BYTES = 18;
    static final int OWNER = 19;
    static final int LENGTH = 4;
    static final int ANSWER_LENGTH = 24;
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

    static int kindAt(final DirectBuffer image, final int item) {
        return image.getInt(item, LITTLE_ENDIAN);
    }

    static int lengthAt(final DirectBuffer image, final int item) {
        return switch (kindAt(image, item)) {
            case HEAD -> HEAD_LENGTH;
            case SESSION -> SESSION_LENGTH;
            case SKIPPED -> SKIPPED_LENGTH;
            case KEPT_BYTES -> KEPT_BYTES_LENGTH;
            case OWNER -> OWNER_LENGTH + image.getInt(item + LENGTH, LITTLE_ENDIAN);
            default -> ANSWER_LENGTH + Math.max(0, image.getInt(item + LENGTH, LITTLE_ENDIAN));
        };
    }

    // ---- writing --------------------------------------------------------------------------------

    static int writeHead(final MutableDirectBuffer target, final SessionLimits limits,
            final int maxReply, final long nowMs) {
        target.putInt(0, HEAD, LITTLE_ENDIAN);
        target.putInt(4, limits.maxSessions(), LITTLE_ENDIAN);
        target.putInt(8, limits.window(), LITTLE_ENDIAN);
        target.putInt(12, maxReply + 1, LITTLE_ENDIAN);
        target.putLong(16, nowMs, LITTLE_ENDIAN);
        target.putLong(24, limits.timeoutMs(), LITTLE_ENDIAN);
        return HEAD_LENGTH;
    }

    /**
     * Writes the limit on the bytes of cached replies. Writes nothing for 0, which means no limit,
     * as old builds do not know the item.
     */
    static int writeKeptBytes(final int bytes, final MutableDirectBuffer target, final int at) {
        if (bytes == 0) {
            return at;
        }
        target.putInt(at, KEPT_BYTES, LITTLE_ENDIAN);
        target.putInt(at + 4, bytes, LITTLE_ENDIAN);
        return at + KEPT_BYTES_LENGTH;
    }

    static int writeSkipped(final long[] skipped, final MutableDirectBuffer target,
            final int begin) {
        int at = begin;
        for (final long index : skipped) {
            target.putInt(at, SKIPPED, LITTLE_ENDIAN);
            target.putInt(at + 4, 0);
            target.putLong(at + 8, index, LITTLE_ENDIAN);
            at += SKIPPED_LENGTH;
        }
        return at;
    }

    static int writeSessions(final SessionRegistry roster, final CachedReplies answers,
            final MutableDirectBuffer target, final int begin) {
        int at = begin;
        for (int slot = roster.oldest(); slot != SessionRegistry.NONE; slot =
                roster.newerThan(slot)) {
            target.putInt(at, SESSION, LITTLE_ENDIAN);
            target.putInt(at + 4, 0);
            target.putLong(at + 8, roster.id(slot), LITTLE_ENDIAN);
            target.putLong(at + 16, roster.heardMs(slot), LITTLE_ENDIAN);
            target.putLong(at + 24, roster.firstOutstanding(slot), LITTLE_ENDIAN);
            target.putLong(at + 32, roster.lastExecuted(slot), LITTLE_ENDIAN);
            at = writeAnswers(answers, answers.firstFrom(slot, roster.firstOutstanding(slot)),
                    target, writeOwner(roster.owner(slot), target, at + SESSION_LENGTH));
        }
        return at;
    }

    /**
     * Writes a session's owner. Writes nothing if there is no owner, as old builds do not know the
     * item.
     */
    private static int writeOwner(final String owner, final MutableDirectBuffer target,
            final int at) {
        if (owner.isEmpty()) {
            return at;
        }
        target.putInt(at, OWNER, LITTLE_ENDIAN);
        target.putInt(at + LENGTH, owner.length(), LITTLE_ENDIAN);
        return at + OWNER_LENGTH + target.putStringWithoutLengthAscii(at + OWNER_LENGTH, owner);
    }

    private static int writeAnswers(final CachedReplies answers, final int first,
            final MutableDirectBuffer target, final int begin) {
        int at = begin;
        for (int a = first; a != CachedReplies.NONE; a = answers.next(a)) {
            target.putInt(at, ANSWER, LITTLE_ENDIAN);
            target.putInt(at + LENGTH, answers.length(a), LITTLE_ENDIAN);
            target.putLong(at + 8, answers.seq(a), LITTLE_ENDIAN);
            target.putLong(at + 16, answers.index(a), LITTLE_ENDIAN);
            answers.copyTo(a, target, at + ANSWER_LENGTH);
            at += lengthAt(target, at);
        }
        return at;
    }

    // ---- reading --------------------------------------------------------------------------------

    static SessionLimits limits(final DirectBuffer image, final int item) {
        return new SessionLimits(image.getInt(item + 4, LITTLE_ENDIAN),
                image.getInt(item + 8, LITTLE_ENDIAN), image.getLong(item + 24, LITTLE_ENDIAN));
    }

    /** The longest reply that is kept; less than 0 if the log has not set it. */
    static int maxReply(final DirectBuffer image, final int item) {
        return image.getInt(item + 12, LITTLE_ENDIAN) - 1;
    }

    static int keptBytes(final DirectBuffer image, final int item) {
        return image.getInt(item + 4, LITTLE_ENDIAN);
    }

    static long nowMs(final DirectBuffer image, final int item) {
        return image.getLong(item + 16, LITTLE_ENDIAN);
    }

    static long skipped(final DirectBuffer image, final int item) {
        return image.getLong(item + 8, LITTLE_ENDIAN);
    }

    /** Adds the session of an item, and returns its slot. */
    static int readSession(final SessionRegistry roster, final DirectBuffer image, final int item) {
        final int slot = roster.add(image.getLong(item + 8, LITTLE_ENDIAN),
                image.getLong(item + 16, LITTLE_ENDIAN));
        roster.firstOutstanding(slot, image.getLong(item + 24, LITTLE_ENDIAN));
        roster.lastExecuted(slot, image.getLong(item + 32, LITTLE_ENDIAN));
        return slot;
    }

    static String owner(final DirectBuffer image, final int item) {
        return image.getStringWithoutLengthAscii(item + OWNER_LENGTH,
                image.getInt(item + LENGTH, LITTLE_ENDIAN));
    }

    static void readAnswer(final CachedReplies answers, final int slot, final DirectBuffer image,
            final int item) {
        answers.append(slot, image.getLong(item + 8, LITTLE_ENDIAN), 0,
                image.getLong(item + 16, LITTLE_ENDIAN), image, item + ANSWER_LENGTH,
                image.getInt(item + LENGTH, LITTLE_ENDIAN));
    }
}
