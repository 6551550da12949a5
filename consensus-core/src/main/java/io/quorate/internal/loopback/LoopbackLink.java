package io.quorate.internal.loopback;

import io.quorate.port.Transport.FrameHandler;
import io.quorate.wire.Message;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Carries frames from one sender to one receiver in a ring buffer. A long frame is split into parts
 * that always enter the buffer together.
 * <pre>
 *        offer ──►  │ WHOLE │ PART │ PART │ LAST │ WHOLE │  ──► poll
 *   (one thread)                                            (one thread)
 * </pre>
 */
final class LoopbackLink implements MessageHandler {
    /** The longest record in bytes, and so the longest frame that is not split. */
    static final int MAX_RECORD = 64 << 10;

    private static final int WHOLE = 1;
    private static final int PART = 2;
    private static final int LAST = 3;

    private final int sender;
    private final int maxFrame;
    private final OneToOneRingBuffer ring;

    // The receiver's side.
    private final UnsafeBuffer assembly = new UnsafeBuffer(0, 0);
    private int assembled;
    private FrameHandler handler;

    /**
     * Allocates the buffer.
     *
     * @param sender  the member or client that sends
     * @param capacity bytes: a power of two, at least 8 records
     */
    LoopbackLink(final int sender, final int capacity) {
        this.sender = sender;
        this.maxFrame = capacity / 2;
        this.ring = new OneToOneRingBuffer(new UnsafeBuffer(
                ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    int sender() {
        return sender;
    }

    /** Adds a whole frame; returns false, and adds nothing, if there is no room. */
    boolean offer(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        final int frameLength = message.fixedLength() + length;
        if (frameLength > MAX_RECORD) {
            return offerInParts(message, body, offset, length);
        }
        return put(WHOLE, message, message.fixedLength(), body, offset, length);
    }

    /** Adds one record: the first {@code headLength} bytes of the message, then of the body. */
    private boolean put(final int type, final Message message, final int headLength,
            final DirectBuffer body, final int offset, final int length) {
        final int at = ring.tryClaim(type, headLength + length);
        if (at >= 0) {
            ring.buffer().putBytes(at, message.buffer(), 0, headLength);
            ring.buffer().putBytes(at + headLength, body, offset, length);
            ring.commit(at);
        }
        return at >= 0;
    }

    private boolean offerInParts(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        final int headerLength = message.fixedLength();
        if (headerLength + length > maxFrame) {
            throw new IllegalArgumentException("a frame of " + (headerLength + length)
                    + " bytes is above loopback's limit of " + maxFrame);
        }
        if (!hasRoomInParts(headerLength + length)) {
            return false;
        }
        for (int sent = 0, head = headerLength; sent < length; head = 0) {
            final int part = Math.min(length - sent, MAX_RECORD - head);
            final int type = sent + part < length ? PART : LAST;
            if (!put(type, message, head, body, offset + sent, part)) {
                throw new IllegalStateException("the ring has less room than was checked");
            }
            sent += part;
        }
        return true;
    }

    /** Whether the ring has room for all parts of a frame, and for the padding at its end. */
    private boolean hasRoomInParts(final int frameLength) {
        final int overhead = RecordDescriptor.HEADER_LENGTH + RecordDescriptor.ALIGNMENT;
        final int records = frameLength / MAX_RECORD + 3;
        return ring.capacity() - ring.size() >= frameLength + MAX_RECORD + records * overhead;
    }

    /** Passes on the frames in up to {@code limit} records; returns how many records. */
    int poll(final FrameHandler handler, final int limit) {
        this.handler = handler;
        return ring.read(this, limit);
    }

    @Override
    public void onMessage(final int type, final MutableDirectBuffer buffer, final int index,
            final int length) {
        if (type == WHOLE) {
            handler.onFrame(buffer, index, length);
            return;
        }
        if (assembly.capacity() == 0) {
            assembly.wrap(new byte[maxFrame]);   // once, for a link with long frames
        }
        assembly.putBytes(assembled, buffer, index, length);
        assembled += length;
        if (type == LAST) {
            final int frameLength = assembled;
            assembled = 0;
            handler.onFrame(assembly, 0, frameLength);
        }
    }
}
