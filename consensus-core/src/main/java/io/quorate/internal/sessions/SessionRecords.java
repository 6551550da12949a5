package io.quorate.internal.sessions;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.checkpoint.RecordSet;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps each session and each cached reply as a keyed record, so that a reply is written once
 * however long it is kept. The records hold the items of a {@link SessionSnapshot}. That of a reply
 * begins with the id of its session.
 */
final class SessionRecords implements RecordOwner {
    private record Reply(int slot, int block) {
    }

    private final SessionTable table;
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final RecordSet<Integer> slots = new RecordSet<>(RecordKind.CLIENT_SESSION,
            this::forEachSlot, this::encodeSession, this::restoreSession);
    private final RecordSet<Reply> replies = new RecordSet<>(RecordKind.REPLY,
            this::forEachReply, this::encodeReply, this::restoreReply);

    SessionRecords(final SessionTable table) {
        this.table = table;
    }

    @Override
    public List<RecordSet<?>> recordSets() {
        return List.of(slots, replies);
    }

    boolean isTracking() {
        return slots.isTracking();
    }

    /** Call it for a new session, and before one becomes the most recently active. */
    void onActive(final int slot) {
        if (table.sessions.newer[slot] != SessionRegistry.NONE) {
            slots.onRemoved(slot);                       // a new key keeps the order of expiry
        }
        slots.onChanged(slot);
    }

    void onReplyKept(final int slot) {
        slots.onChanged(slot);
        replies.onChanged(new Reply(slot, table.replies.newest(slot)));
    }

    /** Call it before the session's replies below {@code seq} are freed. */
    void onRepliesFreed(final int slot, final long seq) {
        final CachedReplies cache = table.replies;
        for (int block = cache.firstFrom(slot, 0);
                block != CachedReplies.NONE && cache.seq(block) < seq; block = cache.next(block)) {
            replies.onRemoved(new Reply(slot, block));
        }
    }

    /** Call it before the session's replies are freed. */
    void onRemoved(final int slot) {
        onRepliesFreed(slot, Long.MAX_VALUE);
        slots.onRemoved(slot);
    }

    private void forEachSlot(final Consumer<Integer> visitor) {
        for (int slot = table.sessions.oldest(); slot != SessionRegistry.NONE;
                slot = table.sessions.newer[slot]) {
            visitor.accept(slot);
        }
    }

    private void forEachReply(final Consumer<Reply> visitor) {
        forEachSlot(slot -> {
            for (int block = table.firstKeptReply(slot); block != CachedReplies.NONE;
                    block = table.replies.next(block)) {
                visitor.accept(new Reply(slot, block));
            }
        });
    }

    private byte[] encodeSession(final int slot) {
        return copy(SessionSnapshot.writeSession(table.sessions, slot, bytes, 0));
    }

    private byte[] encodeReply(final Reply reply) {
        bytes.putLong(0, table.sessions.ids[reply.slot], LITTLE_ENDIAN);
        return copy(SessionSnapshot.writeReply(table.replies, reply.block, bytes, Long.BYTES));
    }

    private byte[] copy(final int length) {
        return Arrays.copyOf(bytes.byteArray(), length);
    }

    private int restoreSession(final byte[] record) {
        table.restore(new UnsafeBuffer(record), 0, record.length);
        return table.slot;
    }

    private Reply restoreReply(final byte[] record) {
        final UnsafeBuffer in = new UnsafeBuffer(record);
        table.slot = table.sessions.find(in.getLong(0, LITTLE_ENDIAN));
        SessionSnapshot.read(table, in, Long.BYTES);
        return new Reply(table.slot, table.replies.newest(table.slot));
    }
}
