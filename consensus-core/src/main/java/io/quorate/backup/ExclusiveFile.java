package io.quorate.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/**
 * A file that one run at a time has open, in any process. Only its owner may read it. A run that
 * was killed leaves it to the next.
 */
final class ExclusiveFile implements AutoCloseable {
    /** Asked before a file is opened: a process loses its lock when it closes any channel of it. */
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private final Path path;
    private FileChannel channel;

    private ExclusiveFile(final Path path) {
        this.path = path;
    }

    /**
     * Opens or creates a file for exclusive use.
     *
     * @param other describes the competing run, for the error message
     * @throws BackupException if another run has the file open
     */
    static ExclusiveFile open(final Path path, final String other) throws IOException {
        final ExclusiveFile file = new ExclusiveFile(
                path.toAbsolutePath().getParent().toRealPath().resolve(path.getFileName()));
        if (!OPEN.add(file.path)) {
            throw inUse(path, other);
        }
        try {
            file.channel = FileChannel.open(path, Set.of(CREATE, READ, WRITE), ownerOnly(path));
            if (file.channel.tryLock() == null || !Files.exists(path)) {    // or renamed since
                throw inUse(path, other);
            }
            return file;
        } catch (final IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static FileAttribute<?>[] ownerOnly(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------"))}
                : new FileAttribute<?>[0];
    }

    private static BackupException inUse(final Path path, final String other) {
        return new BackupException(path + " is in use by " + other + "; wait for it to finish");
    }

    FileChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
        OPEN.remove(path);
    }
}
