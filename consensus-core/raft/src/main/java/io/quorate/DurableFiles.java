package io.quorate;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** Makes files and their names survive a power failure. Interrupts must be kept from it. */
@Internal
public final class DurableFiles {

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

    /** Creates a directory and those above it, and syncs each parent that this user may read. */
    public static void createDirectories(final Path directory) throws IOException {
        final Path parent = directory.toAbsolutePath().getParent();
        if (Files.isDirectory(directory) || parent == null) {
            return;
        }
        createDirectories(parent);
        Files.createDirectories(directory);
        forceDirectory(Files.isReadable(parent) ? parent : directory);
    }

    /** Syncs a directory, which makes the creation, renaming and removal of its files durable. */
    public static void forceDirectory(final Path directory) throws IOException {
        force(directory, READ);
    }

    private static void force(final Path file, final OpenOption option) throws IOException {
        try (FileChannel channel = FileChannel.open(file, option)) {
            channel.force(true);
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        }
    }
}
