package io.quorate.port;

/**
 * The snapshots of one node: the newest durable one, and at most one that is being written. Owned
 * by one thread. After an I/O error that makes it unusable, each call throws {@link
 * StorageException}, and the node stops.
 *
 * <p>A snapshot on a disk is durable only once it survives a power failure, whatever the {@link
 * Durability}, because older data is deleted for it.
 */
public interface SnapshotStore extends AutoCloseable {
    /** The newest durable snapshot; null if there is none. */
    Snapshot newest();

    /**
     * Whether a snapshot can be written now. False for some time after the disk had no room for
     * one.
     */
    boolean isReady();

    /** Whether a new snapshot may have the last entry of {@link #newest}, to replace that one. */
    boolean canReplaceNewest();

    /**
     * Starts to write a snapshot that covers entries up to {@code lastIndex}. An older one that is
     * still being written is abandoned. The snapshots that it replaces are deleted when the new one
     * is durable, not before.
     *
     * @param lastIndex higher than that of {@link #newest}; or the same, if {@link
     *        #canReplaceNewest}
     */
    SnapshotWriter begin(long lastIndex, long lastTerm);

    /** Abandons what is being written and closes the files. Idempotent. */
    @Override
    void close();
}
