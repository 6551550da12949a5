package io.quorate.internal.ports;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;

/**
 * Keeps a directory for one member: a lock on a file, and an account of the directories that this
 * process has.
 *
 * <p>The account is asked first. A lock of POSIX belongs to the process, which loses it as soon as
 * it closes the file once, even if that was another attempt to lock it. Any thread.
 */
public final class DirectoryLock implements AutoCloseable {
    /** The name of the file that is locked; it stays when the directory is given back. */
    public static final String FILE = "lock";

    private static final Set<Object> TAKEN = new HashSet<>();      // guarded by itself
    /** Of files that other classes of this process have locked, such as another class loader's. */
    private static final Queue<FileChannel> NEVER_CLOSED = new ConcurrentLinkedQueue<>();

    private final Object directory;
    private final FileChannel channel;

    private DirectoryLock(final Object directory, final FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /**
     * Locks an existing directory; throws if it is already in use.
     *
     * @throws StorageException if another member has it, in this process or elsewhere
     */
    public static DirectoryLock take(final Path path) throws IOException {
        final Object directory = identityOf(path);
        synchronized (TAKEN) {
            if (!TAKEN.add(directory)) {
                throw inUse(path);
            }
        }
        try {
            return new DirectoryLock(directory, lock(path));
        } catch (final IOException | RuntimeException e) {
            giveBack(directory);
            throw e;
        }
    }

    /** A key that is equal for all names of a directory: links, mounts and relative paths. */
    private static Object identityOf(final Path path) throws IOException {
        final Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
        return key == null ? path.toRealPath() : key;
    }

    private static FileChannel lock(final Path path) throws IOException {
        final FileChannel channel = FileChannel.open(path.resolve(FILE), CREATE, WRITE);
        FileLock taken = null;
        try {
            taken = channel.tryLock();
        } catch (final OverlappingFileLockException e) {
            NEVER_CLOSED.add(channel);       // or its owner in this process would lose the lock
            throw inUse(path);
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            throw FileErrorMessages.naming(path.resolve(FILE), e);
        }
        if (taken == null) {
            CloseHelper.quietClose(channel);
            throw inUse(path);
        }
        return channel;
    }

    private static StorageException inUse(final Path path) {
        return new StorageException(path + " is in use by another member or process; stop that"
                + " member or process, or use another directory");
    }

    private static void giveBack(final Object directory) {
        synchronized (TAKEN) {
            TAKEN.remove(directory);
        }
    }

    /** Releases the lock on the directory. Idempotent. */
    @Override
    public void close() {
        if (channel.isOpen()) {
            CloseHelper.quietClose(channel);
            giveBack(directory);
        }
    }
}
