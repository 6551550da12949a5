package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * Writes a snapshot that was taken here or sent by a leader. Never waits for the disk, and checks
 * every checksum. Owned by the node's thread.
 */
public interface SnapshotWriter {
    /** The progress of a snapshot. */
    enum State {
        /** More bytes must be offered, or some have not reached the disk yet. */
        WRITING,
        /** The snapshot is complete, sound and durable, and is {@link SnapshotStore#newest} now. */
        DURABLE,
        /** The bytes were damaged, or the disk did not accept them. The snapshot was deleted. */
        DAMAGED
    }

    /** Returns the index of the last entry that the snapshot will cover. */
    long lastIndex();

    /** Returns the term of the last entry that the snapshot will cover. */
    long lastTerm();

    /**
     * Accepts the next bytes.
     *
     * @return the number of accepted bytes; if the disk is behind that is less than {@code length},
     *         and the caller offers the rest again
     */
    int offer(DirectBuffer bytes, int offset, int length);

    /** The number of bytes that were written and checked. They are not durable yet. */
    long written();

    /**
     * Signals that all bytes were offered and accepted. The snapshot then becomes durable, and is
     * the newest one.
     */
    void finish();

    /** The current progress. */
    State state();

    /** Deletes the snapshot, unless it is durable already. Idempotent. */
    void abandon();
}
