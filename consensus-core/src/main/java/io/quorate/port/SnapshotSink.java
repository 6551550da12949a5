package io.quorate.port;

import org.agrona.DirectBuffer;

/** Receives the records of a {@link SnapshotView}. */
@FunctionalInterface
public interface SnapshotSink {
    /**
     * Copies one record. The caller may change its bytes once this returns.
     *
     * @param length 0 or more; see {@link SnapshotPart#MAX_RECORD_LENGTH}
     */
    void put(DirectBuffer record, int offset, int length);

    /**
     * Puts one record that may be read later, and so must not change until the view is closed. A
     * long one is then copied in pieces over many duty cycles, and delays no commits.
     */
    default void putUnchanging(final DirectBuffer record, final int offset, final int length) {
        put(record, offset, length);
    }
}
