package io.quorate.node.local;

import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import java.nio.charset.StandardCharsets;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Joins consecutive replies to the same submitter into one record of its ring. */
final class LocalReplyBatch {
    private static final int BYTES = 4 << 10;            // small enough for a cache
    private static final DirectBuffer NO_ROOM = new UnsafeBuffer(("there was no room for the reply,"
            + " as too many long ones are unread: poll sooner, submit fewer at a time, or raise"
            + " -Xmx").getBytes(StandardCharsets.UTF_8));

    private final UnsafeBuffer bytes =
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(BYTES, BitUtil.CACHE_LINE_LENGTH));
    private Submitter submitter;
    private int limit;
    private int length;

    /** Adds a reply. If its submitter has no room for a long one, it is told so in words. */
    void add(final Submitter to, final int slot, final Outcome outcome, final int leaderId,
            final long index, final DirectBuffer reply, final int replyLength) {
        if (replyLength <= to.ringReplyLength()) {
            put(to, slot, outcome, leaderId, index, reply, replyLength);
        } else if (to.keepLong(reply, replyLength)) {
            put(to, slot, outcome, leaderId, index, reply, -replyLength);
        } else if (outcome == Outcome.COMMITTED) {
            put(to, slot, Outcome.ANSWER_TOO_LONG, leaderId, index, NO_ROOM, NO_ROOM.capacity());
        } else {
            put(to, slot, outcome == Outcome.ANSWERED ? Outcome.REFUSED : outcome, leaderId, 0,
                    NO_ROOM, NO_ROOM.capacity());
        }
    }

    private void put(final Submitter to, final int slot, final Outcome outcome, final int leaderId,
            final long index, final DirectBuffer reply, final int replyLength) {
        final int needed = Answer.lengthOf(Math.max(0, replyLength));
        if (to != submitter || length + needed > limit) {
            flush();
            submitter = to;
            limit = Math.min(bytes.capacity(), to.maxBatchLength());
        }
        Answer.write(bytes, length, slot, outcome, leaderId, index, reply, replyLength);
        length += needed;
    }

    /** Sends the batch to its submitter. */
    void flush() {
        if (length > 0) {
            submitter.answer(bytes, length);
            length = 0;
        }
    }
}
