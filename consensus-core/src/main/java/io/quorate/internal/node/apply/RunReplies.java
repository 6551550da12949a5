package io.quorate.internal.node.apply;

import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.PendingCommands;
import io.quorate.node.Outcome;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The replies of a run of commands, which cannot be routed while the member is lent. The loop adds
 * them, and the thread that has the member routes them. So if a command is slow, the stand-in
 * answers those before it.
 */
final class RunReplies {
    /** A longer reply ends its run, which costs less than a copy. */
    private static final int REPLY_BYTES_MAX = 512;
    private static final int CAPACITY = 16 << 10;
    private static final int INDEX = 0;                  // the fields of a record
    private static final int OUTCOME = 8;
    private static final int LENGTH = 12;
    private static final int BODY = 16;

    private final PendingCommands pending;
    private final UnsafeBuffer records =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(CAPACITY, Long.BYTES));
    private final AtomicLong addedIndex = new AtomicLong();
    private final OutgoingReply routed = new OutgoingReply();
    private final UnsafeBuffer body = new UnsafeBuffer(0, 0);
    private long term;
    private boolean isAwaited;                           // else nobody gets a reply
    private int addedBytes;                              // belongs to the loop
    private int routedBytes;
    private long routedIndex;

    RunReplies(final PendingCommands pending) {
        this.pending = pending;
    }

    /** Starts a run of up to {@code count} commands after the entry {@code before}. */
    void begin(final long before, final int count, final long ofTerm) {
        term = ofTerm;
        isAwaited = pending.isAnyUpTo(before + count);
        addedBytes = 0;
        routedBytes = 0;
        routedIndex = before;
        addedIndex.setPlain(before);
    }

    /** Adds the reply of the next command; returns false if there is no room for it. */
    boolean add(final long index, final OutgoingReply reply) {
        if (isAwaited) {
            final int length = reply.length();
            if (length > REPLY_BYTES_MAX || addedBytes + BODY + length > CAPACITY) {
                return false;
            }
            records.putLong(addedBytes + INDEX, reply.index());
            records.putInt(addedBytes + OUTCOME, reply.outcome().code());
            records.putInt(addedBytes + LENGTH, length);
            records.putBytes(addedBytes + BODY, reply.body(), 0, length);
            addedBytes += BODY + length;
        }
        addedIndex.setRelease(index);
        return true;
    }

    /** Routes the replies that were added since the last call; returns how many. */
    int route() {
        final long before = routedIndex;
        final long last = addedIndex.getAcquire();
        if (!isAwaited && last > before) {
            routedIndex = last;
            pending.applied(last, term, routed);
        }
        while (routedIndex < last) {
            final int length = records.getInt(routedBytes + LENGTH);
            body.wrap(records.addressOffset() + routedBytes + BODY, length);
            routed.set(Outcome.ofCode(records.getInt(routedBytes + OUTCOME)),
                    records.getLong(routedBytes + INDEX), body, length);
            routedBytes += BODY + length;
            pending.applied(++routedIndex, term, routed);
        }
        return (int) (last - before);
    }
}
