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
     * The longest record in a cluster that is not upgraded, in bytes. In an upgraded one, which
     * each new cluster is, a record may have any length.
     */
    int MAX_RECORD_LENGTH = 16 << 20;

    /**
     * A view of the state as it is now. It must not change while later commands are applied, so
     * copy the state, or copy it on write. Null if there are no snapshots: the whole log is kept.
     * If this or the view throws, the snapshot is given up with a warning, and tried again later.
     */
    default SnapshotView snapshot() {
        return null;
    }

    /**
     * Clears all state. The records of a snapshot follow, over several duty cycles; commands and
     * queries come only after the last of them.
     */
    default void beginRestore() {
        throw new UnsupportedOperationException(getClass().getName() + " takes no snapshots, and"
                + " was given one: do not run it beside members whose state machine does");
    }

    /** Takes the next record of a snapshot; it is valid only during the call. */
    default void restore(final DirectBuffer record, final int offset, final int length) {
        throw new UnsupportedOperationException(getClass().getName() + " takes no snapshots");
    }
}
