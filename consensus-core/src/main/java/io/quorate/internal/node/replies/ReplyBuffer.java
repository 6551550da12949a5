package io.quorate.internal.node.replies;

import org.agrona.ExpandableDirectByteBuffer;

/**
 * The buffer that a state machine writes its reply to. It grows if a reply is longer than allowed,
 * so that a long reply never stops a command half-way. The caller checks the length afterwards.
 */
public final class ReplyBuffer extends ExpandableDirectByteBuffer {
    private final int allocated;
    private int limit;
    private int written;

    /**
     * Creates an empty buffer.
     *
     * @param limit bytes of the longest reply that is allowed
     * @param room  bytes that the buffer holds without growing, if that is more
     */
    public ReplyBuffer(final int limit, final int room) {
        super(Math.max(Math.max(limit, room), Long.BYTES));
        allocated = byteBuffer().capacity();
        this.limit = limit;
    }

    /** Whether a reply was longer than allowed, and has made the buffer grow. */
    public boolean hasGrown() {
        return byteBuffer().capacity() > allocated;
    }

    /** Sets the longest reply that is allowed. */
    public void limit(final int longest) {
        ensureCapacity(0, longest);
        limit = longest;
    }

    /**
     * The longest reply that is allowed, not the bytes allocated. A state machine may size its
     * reply by it.
     */
    @Override
    public int capacity() {
        return limit;
    }

    /** Records that so many bytes hold a reply. */
    public void onWritten(final int length) {
        written = Math.max(written, length);
    }

    /**
     * Sets the bytes of earlier replies to 0. They differ between members, and would show in a
     * reply that leaves a gap.
     */
    public void erase() {
        final int length = Math.min(written, byteBuffer().capacity());
        written = 0;
        if (length > Long.BYTES) {
            setMemory(0, length, (byte) 0);
        } else {
            putLong(0, 0);
        }
    }
}
