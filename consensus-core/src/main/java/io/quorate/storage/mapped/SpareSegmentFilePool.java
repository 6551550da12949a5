package io.quorate.storage.mapped;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.quorate.internal.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * The files of deleted segments that are kept for later ones. Writing to a file again is far
 * cheaper than freeing its blocks and allocating others, and its mapping stays valid.
 *
 * <p>A purge deletes several segments at once, so up to {@value #MOST} files are kept. But a log is
 * purged to free space: on a disk that is short of it, only one is. Files of an earlier run are
 * never used. Owned by the thread that creates segments.
 */
final class SpareSegmentFilePool {

    private static final int MOST = 6;
    /** A disk is short of space if it has no room for so many segments. */
    private static final int AMPLE_SEGMENTS = 16;

    private final Path directory;
    private final long ampleBytes;
    private final LongSupplier freeBytes;
    private final Deque<MappedFile> files = new ArrayDeque<>();      // the newest first
    private int most = 1;

    SpareSegmentFilePool(final Path directory, final int segmentBytes,
            final LongSupplier freeBytes) {
        this.directory = directory;
        this.ampleBytes = (long) AMPLE_SEGMENTS * segmentBytes;
        this.freeBytes = freeBytes;
    }

    /**
     * Lets the pool keep several spare files instead of one. That is worthwhile only if files are
     * reused without zeroing them.
     */
    void keepSeveral() {
        most = MOST;
    }

    /** The file to use next; null if there is none. */
    MappedFile newest() {
        return files.peek();
    }

    /** The path of {@link #newest}. */
    Path newestPath() {
        return path(files.size());
    }

    private Path path(final int place) {
        return directory.resolve(place == 1 ? "spare.new" : "spare-" + place + ".new");
    }

    /**
     * Keeps the file of a deleted segment as a spare, unless there are enough. The rename is made
     * durable before the file's content changes.
     *
     * @return false if enough files are kept, and nothing was done
     */
    boolean keep(final MappedOpenSegment deleted) throws IOException {
        if (files.size() >= limit()) {
            return false;
        }
        Files.move(deleted.file(), path(files.size() + 1), ATOMIC_MOVE);
        Disk.forceDirectory(directory);
        files.push(deleted.detachFile());
        return true;
    }

    private int limit() {
        return most > 1 && freeBytes.getAsLong() >= ampleBytes ? most : 1;
    }

    /** Renames the newest spare file to {@code segment}, and hands it to the caller. */
    MappedFile moveTo(final Path segment) throws IOException {
        Files.move(newestPath(), segment, ATOMIC_MOVE);
        return files.pop();
    }

    /** Deletes spare files beyond the limit, which falls when the disk is short of space. */
    void deleteSurplus() throws IOException {
        while (files.size() > limit()) {
            deleteNewest();
        }
    }

    /** Deletes all files, also those that an earlier run has left. */
    void deleteAll() throws IOException {
        while (!files.isEmpty()) {
            deleteNewest();
        }
        for (int place = 1; place <= MOST; place++) {
            Files.deleteIfExists(path(place));
        }
    }

    private void deleteNewest() throws IOException {
        final Path file = newestPath();
        files.pop().close();
        Files.deleteIfExists(file);
    }
}
