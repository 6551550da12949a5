package io.quorate.internal.node.requests;

import io.quorate.port.ClientHandler;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;

/** The requests that need the state machine, and have arrived during one of its calls. */
final class DeferredRequests {
    private static final int BYTES_MAX = 16 << 20;

    private ExpandableRingBuffer frames;                 // null while there are none
    private ExpandableArrayBuffer record;

    /** Keeps a copy of a frame; returns false if there is no room for it. */
    boolean add(final long requester, final DirectBuffer frame, final int offset,
            final int length) {
        if (frames == null) {
            frames = new ExpandableRingBuffer(0, BYTES_MAX, false);
            record = new ExpandableArrayBuffer();
        }
        record.putLong(0, requester);
        record.putBytes(Long.BYTES, frame, offset, length);
        return frames.append(record, 0, Long.BYTES + length);
    }

    boolean isEmpty() {
        return frames == null;
    }

    /** Passes all frames on, in the order of their arrival; returns 0 if there were none. */
    int drain(final ClientHandler handler) {
        if (frames == null) {
            return 0;
        }
        final ExpandableRingBuffer all = frames;
        frames = null;
        record = null;
        all.consume((buffer, offset, length, headOffset) -> {
            handler.onFrame(buffer.getLong(offset), buffer, offset + Long.BYTES,
                    length - Long.BYTES);
            return true;
        }, Integer.MAX_VALUE);
        return 1;
    }
}
