package io.quorate.benchmarks.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary directory that is removed when it is closed, or at the latest when the JVM ends, in
 * whatever way.
 */
public final class DataDirectory implements AutoCloseable {
    private final Path path;
    private final Thread remover;
    private final OrphanGuard guard;

    private DataDirectory(final Path path, final Runnable endUsers) {
        this.path = path;
        guard = OrphanGuard.removing(path);
        this.remover = new Thread(() -> {
            endUsers.run();
            remove(path);
            guard.close();
        }, "remove " + path);
        Runtime.getRuntime().addShutdownHook(remover);
    }

    /** The named directory, or the system's directory for temporary files if the name is empty. */
    public static Path parent(final String named) {
        return Path.of(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named);
    }

    /**
     * Creates a directory whose name starts with {@code quorate-}.
     *
     * @throws IllegalArgumentException if the parent is not there or cannot be written
     */
    public static DataDirectory in(final Path parent, final String purpose) {
        return in(parent, purpose, () -> {});
    }

    /**
     * Creates a directory that other processes write to as well.
     *
     * @param endUsers ends those processes before the JVM's exit removes the directory
     */
    public static DataDirectory in(final Path parent, final String purpose,
            final Runnable endUsers) {
        try {
            return new DataDirectory(
                    Files.createTempDirectory(parent, "quorate-" + purpose + "-"), endUsers);
        } catch (final IOException e) {
            throw new IllegalArgumentException("dir=" + parent
                    + " is no directory that can be written to; name another", e);
        }
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    @Override
    public void close() {
        remove(path);
        guard.close();
        try {
            Runtime.getRuntime().removeShutdownHook(remover);
        } catch (final IllegalStateException e) {
            return;     // the JVM is ending, and the hook has run or will
        }
    }

    private static void remove(final Path top) {
        try (Stream<Path> tree = Files.walk(top)) {
            final List<Path> deepestFirst = tree.sorted(Comparator.reverseOrder()).toList();
            for (final Path path : deepestFirst) {
                Files.deleteIfExists(path);
            }
        } catch (final NoSuchFileException e) {
            return;     // it is gone already
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove " + top, e);
        }
    }
}
