package io.quorate.benchmarks.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Writes files, and copies and removes whole directories. */
public final class DirectoryTree {
    private static final long UNMAP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private DirectoryTree() {
    }

    /** Writes a text to a file, and returns the file. */
    static Path write(final Path file, final String text) {
        try {
            return Files.writeString(file, text);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Copies a directory to one that does not exist yet. */
    static void copy(final Path from, final Path to) {
        try {
            for (final Path path : paths(from)) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot copy " + from + " to " + to, e);
        }
    }

    /**
     * Removes a directory or a file; does nothing if there is none. Windows keeps a file while it
     * is mapped, as a member's counters are, and only the garbage collector ends such a mapping.
     */
    public static void remove(final Path top) {
        final long deadlineNs = System.nanoTime() + (File.separatorChar == '/' ? 0 : UNMAP_NS);
        while (System.nanoTime() - deadlineNs < 0) {
            try {
                removeNow(top);
                if (Files.notExists(top)) {
                    return;
                }
            } catch (final UncheckedIOException isInUse) {
                LockSupport.parkNanos(PAUSE_NS);
            }
            System.gc();
        }
        removeNow(top);
    }

    private static void removeNow(final Path top) {
        try {
            for (final Path path : paths(top).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (final NoSuchFileException goneAlready) {
            return;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove " + top, e);
        }
    }

    /** All paths; a directory comes before its content. */
    private static List<Path> paths(final Path top) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            return tree.toList();
        } catch (final UncheckedIOException e) {         // as when another thread removes them too
            throw e.getCause();
        }
    }
}
