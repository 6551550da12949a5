package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a kind of storage through random accidents; see {@link AccidentRun}. {@code -Dseed=N} starts
 * the long test with another seed, and {@code -Dseeds=N} sets their number.
 */
public abstract class AccidentContract {
    private final Segments.Opener opener;
    private final int segmentBytes;
    private final int quickSeeds;

    @TempDir
    private Path temp;

    /** For the storage with those segments. */
    protected AccidentContract(final Segments.Opener opener, final int segmentBytes,
            final int quickSeeds) {
        this.opener = opener;
        this.segmentBytes = segmentBytes;
        this.quickSeeds = quickSeeds;
    }

    @BeforeAll
    static void assumeAForgetfulVolume() {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "needs inode numbers");
    }

    private void run(final long first, final long count, final Predicate<String> isSyncIgnored)
            throws IOException {
        for (long seed = first; seed < first + count; seed++) {
            new AccidentRun(TestHost.in(temp, opener, segmentBytes), seed, isSyncIgnored).run();
        }
    }

    @Test
    void everyPromiseIsKeptInAFewAccidents() throws IOException {
        run(1, quickSeeds, path -> false);
    }

    @Test
    @Tag("long")
    void everyPromiseIsKeptInManyAccidents() throws IOException {
        run(Long.getLong("seed", 1), Long.getLong("seeds", 500), path -> false);
    }

    /** Odd seeds start with {@code page-cache}, which once left snapshots unsynced. */
    @Test
    void aSnapshotThatIsNotSyncedIsFoundWithin500Seeds() {
        final AssertionError found = assertThrows(AssertionError.class, () -> {
            for (long seed = 1; seed <= 500; seed += 2) {
                run(seed, 1, path -> path.contains("snapshots/"));
            }
        });
        assertTrue(found.getMessage().contains(".snapshot is damaged"), found::getMessage);
    }
}
