package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * State that is part of snapshots: a state machine, or the table of sessions beside it.
 *
 * <p>A snapshot is a sequence of records. A {@link SnapshotView} puts them into its sink, and they
 * are restored one by one in the same order. Called by the node's thread alone.
 *
 * <p>Implement all three methods or none: a node refuses a state machine that has
 * {@link #snapshot} and lacks {@link #beginRestore} or {@link #restore}.
 */
public interface SnapshotPart {
    /**
     * The longest record that is stored in one piece, in bytes. {@link SnapshotSink#put} copies a
     * longer one, and stores it in several.
     */
    int MAX_RECORD_LENGTH = 16 << 20;

    /**
     * Returns a frozen view of the current state, which later commands must not change. Return null
     * if snapshots are not supported; the whole log is then kept. If this method or the view
     * throws, the node warns and tries again later.
     *
     * <p>The pause before that next attempt is between one second and one minute.
     */
    default SnapshotView snapshot() {
        return null;
    }

    /**
     * Clears all state. The records of a snapshot follow, over several duty cycles; commands and
     * queries come only after the last of them.
     */
    default void beginRestore() {
        throw new UnsupportedOperationException(getClass().getName() + " does not support"
                + " snapshots, but received one; do not run it in a cluster with members whose"
                + " state machine takes snapshots");
    }

    /** Takes the next record of a snapshot; it is valid only during the call. */
    default void restore(final DirectBuffer record, final int offset, final int length) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support"
                + " snapshots");
    }
}
