package io.quorate.internal.files;

import static io.quorate.internal.os.OperatingSystem.LINUX;
import static io.quorate.internal.os.OperatingSystem.WINDOWS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

/**
 * Makes files and their names survive a power failure, by the rules of each operating system. No
 * other class asks which system's files it has. Interrupts must be kept from it.
 *
 * <p>Windows has the strictest rules, and callers follow them on every system:
 * <ul>
 * <li>Unmap a file before you truncate or delete it.
 * <li>Close a file before you rename another one over it. An open file can itself be renamed.
 * <li>Sync through a channel that may write. With any other, the JDK silently syncs nothing.
 * </ul>
 * {@code docs/operate/plan.md#platforms} cites what each system promises for a sync.
 */
public final class DurableFiles {
    private static final String SCRATCH = ".quorate-scratch-";

    private DurableFiles() {
    }

    /**
     * Syncs the complete file {@code whole}, and renames it to {@code name} atomically and durably.
     */
    public static void publish(final Path whole, final Path name) throws IOException {
        force(whole, WRITE);
        Files.move(whole, name, ATOMIC_MOVE);
        forceDirectory(name.toAbsolutePath().getParent());
    }

    /** Creates a directory and those above it, and syncs each parent that needs and allows it. */
    public static void createDirectories(final Path directory) throws IOException {
        final Path parent = directory.toAbsolutePath().getParent();
        if (Files.isDirectory(directory) || parent == null) {
            return;
        }
        createDirectories(parent);
        Files.createDirectories(directory);
        forceDirectory(canForceAncestor(parent) ? parent : directory);
    }

    /**
     * Creates a directory like {@link #createDirectories} if it is missing, and lets only its owner
     * in. That protects every file in it, whatever its own mode is and whichever library creates
     * it. Without POSIX permissions, the directory keeps the access rules that it inherits.
     *
     * @return false if others may still enter, because this user cannot change the mode, as on the
     *         top directory of a Kubernetes volume
     */
    public static boolean makePrivate(final Path directory) throws IOException {
        createDirectories(directory);
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return true;
        }
        final Set<PosixFilePermission> mode = Files.getPosixFilePermissions(directory);
        try {
            if (mode.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                Files.setPosixFilePermissions(directory, mode);
            }
            return true;
        } catch (final FileSystemException notTheOwner) {
            return false;
        }
    }

    /**
     * Whether a directory above Quorate's own can be synced. If it cannot, the sync of one below it
     * must do, which commits the file system's journal.
     */
    public static boolean canForceAncestor(final Path directory) {
        return !WINDOWS.isCurrent() && Files.isReadable(directory);
    }

    /**
     * Syncs a directory, which makes the creation, renaming and removal of its files durable.
     *
     * <p>Java cannot open a directory on Windows, so it creates and syncs a file in it instead.
     * NTFS writes its journal in order, so the earlier changes reach the disk with that one.
     */
    public static void forceDirectory(final Path directory) throws IOException {
        if (WINDOWS.isCurrent()) {
            force(newScratchName(directory), CREATE_NEW, WRITE, DELETE_ON_CLOSE);
        } else {
            force(directory, READ);
        }
    }

    private static void force(final Path file, final OpenOption... options) throws IOException {
        try (FileChannel channel = FileChannel.open(file, options)) {
            channel.force(true);
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        }
    }

    /**
     * Syncs a file, including the stores through a mapping of it. Only Linux includes them in the
     * sync of the channel, and a sync of the mapping would be a second trip to the disk there.
     *
     * @param channel may read and write
     * @param mapping begins at the start of the file
     */
    public static void force(final FileChannel channel, final DirectBuffer mapping,
            final boolean withMetadata) throws IOException {
        if (!LINUX.isCurrent() && mapping.capacity() > 0) {
            forceMapping(channel, mapping);
        }
        channel.force(withMetadata);
    }

    /**
     * Calls {@code msync} or {@code FlushViewOfFile} with the mapping's own address, because
     * another mapping need not know which pages are dirty. The JDK offers these calls only on its
     * own buffers, and Chronicle maps without one. So this points such a buffer at the address.
     */
    static void forceMapping(final FileChannel channel, final DirectBuffer mapping)
            throws IOException {
        final MappedByteBuffer borrowed = channel.map(MapMode.READ_WRITE, 0, mapping.capacity());
        try {
            final ByteBuffer view = borrowed.duplicate();
            UnsafeApi.putLong(view, BufferUtil.BYTE_BUFFER_ADDRESS_FIELD_OFFSET,
                    mapping.addressOffset());
            ((MappedByteBuffer) view).force();
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } finally {
            BufferUtil.free(borrowed);
        }
    }

    /** Whether a file can be truncated and deleted while it is mapped. */
    public static boolean canShrinkMappedFiles() {
        return !WINDOWS.isCurrent();
    }

    /**
     * Frees the name of a file, if there is one, although others may have it open or mapped. They
     * keep the old content. If the system cannot delete it yet, it stays as a {@linkplain
     * #isScratch scratch file} until a later call in its directory.
     */
    public static void unlink(final Path file) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        if (canShrinkMappedFiles() || !Files.isRegularFile(file)) {
            Files.deleteIfExists(file);
            return;
        }
        Files.move(file, newScratchName(directory), ATOMIC_MOVE);
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(DurableFiles::isScratch).forEach(scratch -> scratch.toFile().delete());
        }
    }

    /** Whether this class has left that file behind. It means nothing, and may be deleted. */
    public static boolean isScratch(final Path file) {
        return file.getFileName().toString().startsWith(SCRATCH);
    }

    private static Path newScratchName(final Path directory) {
        return directory
                .resolve(SCRATCH + Long.toHexString(ThreadLocalRandom.current().nextLong()));
    }
}
