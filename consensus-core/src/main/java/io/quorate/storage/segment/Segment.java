package io.quorate.storage.segment;

import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One file of a log, mapped into memory. Batches lie in it one after another; positions are offsets
 * into {@link #memory}.
 *
 * <p>The log never calls {@link #force}, {@link #delete} and {@link #close} of one segment at the
 * same time. Background threads call the first two.
 */
public interface Segment extends AutoCloseable {
    /** The segment's number. Newer segments have higher ones, and none is used twice. */
    int number();

    /** The segment's file, for messages. */
    Path file();

    /**
     * The whole segment; always the same object, mapped until {@link #delete} or {@link #close}.
     */
    UnsafeBuffer memory();

    /**
     * Syncs the segment: its directory entry, and every byte stored before the call. A background
     * thread calls it while the log's thread may store more.
     *
     * @throws IOException if the sync fails; the segment is then never synced again
     */
    void force() throws IOException;

    /**
     * Syncs a segment that was created with {@link io.quorate.port.Durability#PAGE_CACHE}, whose
     * directory entry was never synced. Called when the log is closed, or must be synced.
     */
    default void forceWhole() throws IOException {
        force();
    }

    /** Frees the memory and durably deletes the file. Called by a background thread. */
    void delete() throws IOException;

    /** Frees the memory and closes the file. Idempotent; does nothing after {@link #delete}. */
    @Override
    void close();
}
