package io.quorate.benchmarks.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Shifts the wall clock of one process by libfaketime, which reads the shift from a file once a
 * second. The monotonic clock stays the host's own, as with a real clock step. One thread.
 */
public final class FakedWallClock {
    private static final String LIBRARY = "libfaketimeMT.so.1";
    private static final List<String> USUAL =
            List.of("/usr/lib/faketime", "/usr/lib64/faketime", "/usr/local/lib/faketime");
    private static final Path OF_ARCHITECTURES = Path.of("/usr/lib");
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private final Path library;
    private final Path file;
    private long aheadNs;

    /**
     * A clock that shows the host's time.
     *
     * @param library as {@link #library} finds it
     * @param file    of this clock alone
     */
    FakedWallClock(final Path library, final Path file) {
        this.library = library;
        this.file = file;
        tell();
    }

    /**
     * The path of libfaketime, from LD_LIBRARY_PATH or the usual directories; null if there is
     * none.
     */
    public static Path library() {
        final List<Path> places = new ArrayList<>();
        final String named = System.getenv("LD_LIBRARY_PATH");
        if (named != null) {
            for (final String directory : named.split(":", -1)) {
                places.add(Path.of(directory));
            }
        }
        USUAL.forEach(directory -> places.add(Path.of(directory)));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(OF_ARCHITECTURES, "*-linux-*")) {
            all.forEach(directory -> places.add(directory.resolve("faketime")));
        } catch (final IOException e) {
            return libraryIn(places);                    // this system has none of these
        }
        return libraryIn(places);
    }

    /** The first libfaketime in these directories; null if there is none. */
    static Path libraryIn(final List<Path> places) {
        return places.stream().map(directory -> directory.resolve(LIBRARY).toAbsolutePath())
                .filter(Files::isReadable).findFirst().orElse(null);
    }

    /** The environment variables that make the process use the library. */
    Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString(),
                "FAKETIME_TIMESTAMP_FILE", file.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "LC_NUMERIC", "C");
    }

    /** Moves the clock ahead, with effect within a second. The shift survives restarts. */
    void step(final long byNs) {
        aheadNs += byNs;
        tell();
    }

    private void tell() {
        DirectoryTree.write(file, String.format(Locale.ROOT, "+%.3f", aheadNs / 1e9));
    }

    /**
     * Deletes the shared memory that libfaketime leaves behind after a kill. It would break the
     * next process that gets the same pid.
     */
    static void forget(final long pid) {
        DirectoryTree.remove(SHARED_MEMORY.resolve("faketime_shm_" + pid));
        DirectoryTree.remove(SHARED_MEMORY.resolve("sem.faketime_sem_" + pid));
    }
}
