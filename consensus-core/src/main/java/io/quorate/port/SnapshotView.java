package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * The state machine's state at one moment. It is written piece by piece while new commands change
 * the state machine.
 */
public interface SnapshotView extends AutoCloseable {
    /**
     * Creates a view of one record, which is not copied and must not change until the view is
     * closed. The record may have any length.
     */
    static SnapshotView of(final DirectBuffer record) {
        return new SnapshotView() {
            @Override
            public boolean write(final SnapshotSink sink, final int maxBytes) {
                sink.putUnchanging(record, 0, record.capacity());
                return true;
            }

            @Override
            public void close() {
                // nothing is held
            }
        };
    }

    /**
     * Puts the next records into a sink, about {@code maxBytes} in total. A bit more does no harm;
     * much more delays the cluster's commits.
     *
     * @return whether that was the last record; there may be none at all
     */
    boolean write(SnapshotSink sink, int maxBytes);

    /** Frees what the view holds, whether it was written completely or not. */
    @Override
    void close();
}
