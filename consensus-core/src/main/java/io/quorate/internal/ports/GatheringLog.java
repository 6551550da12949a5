package io.quorate.internal.ports;

import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;

/**
 * A log that takes a payload in two pieces, so that a leader writes a client's commands from the
 * network's buffer in one copy. For any other log the pieces are joined first.
 */
public interface GatheringLog extends LogStorage {
    /**
     * Appends {@code count} entries as one frame, whose payload is all of {@code head}, then the
     * body.
     *
     * @return the index of the last entry
     */
    long append(long term, int type, int count, DirectBuffer head,
            DirectBuffer body, int offset, int length);

    @Override
    default long append(final long term, final int type, final int count,
            final DirectBuffer payload, final int offset, final int length) {
        return append(term, type, count, EntryFrame.NO_HEAD, payload, offset, length);
    }
}
