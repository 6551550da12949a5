package io.quorate.port;

import org.agrona.MutableDirectBuffer;

/**
 * A complete, checked and durable snapshot, as a sequence of {@link
 * io.quorate.wire.SnapshotBlock}s. Owned by the node's thread.
 *
 * <p>Call {@link #retain} to read it over more than one duty cycle: a newer snapshot may replace it
 * meanwhile, and its bytes are deleted when no reader needs them.
 */
public interface Snapshot {
    /** Returns the index of the last entry that the snapshot covers. */
    long lastIndex();

    /** Returns the term of the last entry that the snapshot covers. */
    long lastTerm();

    /** The length in bytes. */
    long length();

    /** A digest of all checksums, which distinguishes two snapshots of the same entry. */
    long digest();

    /** Names the snapshot in messages: by its file, if it has one. */
    default String name() {
        return "the snapshot of entry " + lastIndex();
    }

    /** Copies {@code length} bytes from {@code position} on. The snapshot must have that many. */
    void read(long position, MutableDirectBuffer to, int offset, int length);

    /** Keeps the snapshot readable until {@link #release}. May be called more than once. */
    void retain();

    /** Undoes one {@link #retain}. */
    void release();
}
