package io.quorate.internal.aeron.driver;

import static java.nio.channels.FileChannel.MapMode.READ_ONLY;
import static java.nio.file.StandardOpenOption.READ;

import io.aeron.CncFileDescriptor;
import io.aeron.LogBuffers;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Allocates and frees the shared memory of a media driver's streams on a thread of its own, as
 * either may block the driver, and a member with it, for a tenth of a second.
 *
 * <p>The driver creates sparse files, and a store to a page that cannot be allocated kills the
 * process: so all pages are allocated soon after a stream was created. A file's memory is freed
 * when its last mapping ends. So this thread maps a page of each file, and keeps that until driver
 * and clients have let go of the file.
 *
 * <p>The thread also notices when somebody removes the driver's directory. The streams that are
 * mapped would go on working, and hide that no new one can be made.
 */
public final class LogBufferAllocator implements AutoCloseable {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    // An Aeron client unmaps a stream 3 s after its end.
    private static final long KEEP_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int LOOKS_PER_FILE_CHECK = 10;
    private static final int PAGE = 4096;
    private static final int STEP = 64 * PAGE;           // between two pauses

    private record Ended(MappedByteBuffer page, long endedNs) {
    }

    private final Path driver;
    private final List<Path> parts;
    private final ErrorHandler errors;
    private final Thread thread;
    /** A page of each stream whose memory is allocated. */
    private final Map<Path, MappedByteBuffer> pages = new HashMap<>();
    /** Those whose files are deleted, in the order in which they were. */
    private final Queue<Ended> ended = new ArrayDeque<>();
    private volatile boolean isClosed;
    private volatile boolean isDirectoryRemoved;

    /** Starts the thread for the driver in that directory. */
    LogBufferAllocator(final String directory, final ErrorHandler errors) {
        driver = Path.of(directory);
        parts = List.of(driver.resolve("publications"), driver.resolve("images"));
        this.errors = errors;
        thread = new Thread(this::run, "quorate-room");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        for (long looks = 0; !isClosed; looks++) {
            try {
                look();
                if (looks % LOOKS_PER_FILE_CHECK == 0
                        && Files.notExists(driver.resolve(CncFileDescriptor.CNC_FILE))) {
                    isDirectoryRemoved = true;
                }
            } catch (final NoSuchFileException removed) {
                isDirectoryRemoved = true;
            } catch (final IOException | DirectoryIteratorException | InternalError failure) {
                if (!isClosed) {
                    errors.onError(failure);
                }
            }
            LockSupport.parkNanos(LOOK_NS);
        }
        pages.values().forEach(IoUtil::unmap);
        ended.forEach(stream -> IoUtil.unmap(stream.page()));
    }

    /** Whether the driver's directory, or a part that it needs, is gone. Any thread may ask. */
    boolean isDirectoryRemoved() {
        return isDirectoryRemoved;
    }

    private void look() throws IOException {
        final Set<Path> present = new HashSet<>();
        for (final Path part : parts) {
            try (DirectoryStream<Path> streams = Files.newDirectoryStream(part)) {
                for (final Path stream : streams) {
                    present.add(stream);
                    if (!pages.containsKey(stream)) {
                        allocate(stream);
                    }
                }
            }
        }
        final long nowNs = System.nanoTime();
        pages.entrySet().removeIf(stream -> {
            final boolean isGone = !present.contains(stream.getKey());
            if (isGone) {
                ended.add(new Ended(stream.getValue(), nowNs));
            }
            return isGone;
        });
        while (!ended.isEmpty() && nowNs - ended.peek().endedNs() >= KEEP_NS) {
            IoUtil.unmap(ended.remove().page());
        }
    }

    /** Allocates one file, unless there is no room or the file is being made or deleted. */
    private void allocate(final Path stream) throws IOException {
        try (LogBuffers buffers = open(stream)) {
            for (final UnsafeBuffer term : buffers.duplicateTermBuffers()) {
                for (int step = 0; step < term.capacity() && !isClosed; step += STEP) {
                    if (SharedMemorySpaceCheck.free(driver) < STEP) {
                        errors.onError(new TransportException("no space is left in " + driver
                                + " for a new stream; free up space there immediately, because"
                                + " writing to the stream may crash this process"));
                        return;
                    }
                    touch(term, step, Math.min(term.capacity(), step + STEP));
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
            pages.put(stream, firstPage(stream));
        } catch (final IllegalStateException | NoSuchFileException isBeingMadeOrGone) {
            return;                                      // the next look tells
        }
    }

    private static MappedByteBuffer firstPage(final Path stream) throws IOException {
        try (FileChannel channel = FileChannel.open(stream, READ)) {
            return channel.map(READ_ONLY, 0, PAGE);
        }
    }

    /** Opens a stream's log buffers. Aeron may throw {@code IOException} without declaring it. */
    private static LogBuffers open(final Path stream) throws IOException {
        return new LogBuffers(stream.toString());
    }

    /** Faults in a range of pages without changing their content, even while others write. */
    private static void touch(final UnsafeBuffer term, final int from, final int to) {
        for (int page = from; page < to; page += PAGE) {
            term.compareAndSetInt(page, 0, 0);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
