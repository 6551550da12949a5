package io.quorate.internal.shard;

import io.quorate.port.ClientHandler;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Copies of received frames that wait for one group, in the order in which they came. One thread
 * adds; another, or the same, takes. It grows as needed, and allocates nothing from then on.
 *
 * <p>Frames are added to one buffer while those of the other are handled. {@link #exchange} gives
 * the reader what was added; the caller makes sure that nobody adds meanwhile.
 */
final class FrameQueue {
    private static final int SENDER = 0;
    private static final int LENGTH = 8;
    private static final int FRAME = 16;

    private ExpandableArrayBuffer added = new ExpandableArrayBuffer();
    private ExpandableArrayBuffer taken = new ExpandableArrayBuffer();
    private volatile int addedLength;                    // the reader looks at it before it locks
    private int takenLength;
    private int next;                                    // of the taken frames

    /** Adds a frame; {@code sender} is the client's number, or 0 if a member sent it. */
    void add(final long sender, final DirectBuffer frame, final int offset, final int length) {
        final int at = addedLength;
        added.putLong(at + SENDER, sender);
        added.putInt(at + LENGTH, length);
        added.putBytes(at + FRAME, frame, offset, length);
        addedLength = at + BitUtil.align(FRAME + length, Long.BYTES);
    }

    /** Returns how many bytes were added since the buffers were last swapped. */
    int addedBytes() {
        return addedLength;
    }

    /** Whether frames wait for the reader. */
    boolean hasFrames() {
        return next < takenLength || addedLength > 0;
    }

    /**
     * Whether the buffers should be swapped: the reader has handled all its frames, and more were
     * added.
     */
    boolean isExchangeDue() {
        return next == takenLength && addedLength > 0;
    }

    /**
     * Swaps the buffers, so that the reader gets the added frames. Call it only if the swap
     * {@linkplain #isExchangeDue is due}.
     */
    void exchange() {
        final ExpandableArrayBuffer drained = taken;
        taken = added;
        takenLength = addedLength;
        next = 0;
        added = drained;
        addedLength = 0;
    }

    /** Passes up to {@code limit} frames to the handler; returns how many it has passed. */
    int drain(final ClientHandler handler, final int limit) {
        int frames = 0;
        while (frames < limit && next < takenLength) {
            final int at = next;
            final int length = taken.getInt(at + LENGTH);
            next = at + BitUtil.align(FRAME + length, Long.BYTES);
            frames++;
            handler.onFrame(taken.getLong(at + SENDER), taken, at + FRAME, length);
        }
        return frames;
    }
}
