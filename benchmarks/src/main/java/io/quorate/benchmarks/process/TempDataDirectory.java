package io.quorate.benchmarks.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary directory that is removed when it is closed, or at the latest when the JVM ends, in
 * whatever way.
 */
public final class TempDataDirectory implements AutoCloseable {
    private final Path path;
    private final OrphanGuard guard;

    private TempDataDirectory(final Path path) {
        this.path = path;
        guard = OrphanGuard.removing(path);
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
    public static TempDataDirectory in(final Path parent, final String purpose) {
        try {
            return new TempDataDirectory(Files.createTempDirectory(parent, "quorate-" + purpose
                    + "-"));
        } catch (final IOException e) {
            throw new IllegalArgumentException("dir=" + parent
                    + " is not a writable directory; choose another", e);
        }
    }

    /** Returns the directory's path. */
    public Path path() {
        return path;
    }

    @Override
    public void close() {
        DirectoryTree.remove(path);
        guard.close();
    }
}
