package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.VoteStore;
import io.quorate.storage.segment.TestHost.Accident;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletes, empties, cuts and zeroes each file of a killed member, and parts of it, each time in a
 * copy of the directory. The member must then refuse the copy, or still have all that it has
 * promised. After a power failure it may instead doubt its log's end, but not for entries that its
 * disk knows to be committed.
 *
 * <p>{@code -Dseed=N} starts the long test with another seed, and {@code -Dseeds=N} sets their
 * number. {@link AccidentContract} checks that undamaged members are never refused.
 */
public abstract class LossContract {
    private final Segments.Opener opener;
    private final int segmentBytes;
    private final int quickSeeds;

    @TempDir
    private Path temp;

    private Promises promises;
    private List<Object> promisedVotes;

    /** For the storage with those segments. */
    protected LossContract(final Segments.Opener opener, final int segmentBytes,
            final int quickSeeds) {
        this.opener = opener;
        this.segmentBytes = segmentBytes;
        this.quickSeeds = quickSeeds;
    }

    @BeforeAll
    static void assumeAForgetfulVolume() {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "needs inode numbers");
    }

    @Test
    void everyLossIsNoticedInAFewDirectories() throws IOException {
        run(1, quickSeeds);
    }

    @Test
    @Tag("long")
    void everyLossIsNoticedInManyDirectories() throws IOException {
        run(Long.getLong("seed", 1), Long.getLong("seeds", 60));
    }

    private void run(final long first, final long count) throws IOException {
        for (long seed = first; seed < first + count; seed++) {
            final Random random = new Random(new Random(seed).nextLong());
            final Durability durability = seed % 2 == 0 ? Durability.FSYNC : Durability.PAGE_CACHE;
            try (LogLines _ = LogLines.of(StorageLogger.NAME);
                    TestHost killed = liveUntilKilled(seed, durability, random)) {
                try (TestHost copy = killed.after(Accident.KILL, random, 0);
                        Storage storage = copy.open(durability)) {
                    assertTrue(has(storage, promises.acknowledged));
                    assertFalse(storage.votes().isEndInDoubt());
                }
                for (final Path file : filesOf(killed)) {
                    for (final FileLoss loss : FileLoss.of(killed.realDirectory(), file, random)) {
                        check(killed, Accident.KILL, durability, loss, random);
                        if (durability == Durability.FSYNC && file.startsWith("log")
                                && random.nextBoolean()) {
                            check(killed, Accident.POWER_FAILURE, durability, loss, random);
                        }
                    }
                    requireNotNew(killed, file);
                }
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** One member in three has accepted a loss before, and one is being repaired. */
    private TestHost liveUntilKilled(final long seed, final Durability durability,
            final Random random) throws IOException {
        promises = new Promises();
        try (TestHost host = TestHost.in(temp, opener, segmentBytes)) {
            host.open(durability).close();
            try (Storage storage = seed % 3 == 0 ? host.open(durability)
                    : seed % 3 == 1 ? host.openDespiteLoss(durability)
                    : host.openForRepair(durability, 7)) {
                final RandomWorkload workload = new RandomWorkload(host, storage, durability,
                        promises, new HashMap<>(), random.nextLong());
                workload.beginTerm();
                for (int steps = 10 + random.nextInt(30); steps > 0; steps--) {
                    workload.step();
                }
                workload.endWithEntries(random.nextBoolean());
                storage.votes().store(storage.votes().term(), 3, 0);
                Await.until("an idle disk",
                        () -> storage.log().isReadyToReset() && storage.votes().isDurable());
                promisedVotes = contentOf(storage.votes());
                return host.after(Accident.KILL, random, 0);
            }
        }
    }

    private static List<Object> contentOf(final VoteStore votes) {
        return List.of(votes.identity(), votes.term(), votes.votedFor(), votes.lossTerm(),
                votes.markedVersion(), votes.isRepairing(), votes.repairedHistory());
    }

    /** The files and directories in a member's directory, relative to it. */
    private static List<Path> filesOf(final TestHost host) throws IOException {
        try (Stream<Path> files = Files.walk(host.realDirectory())) {
            return files.skip(1).map(host.realDirectory()::relativize).sorted().toList();
        }
    }

    private void check(final TestHost killed, final Accident accident, final Durability durability,
            final FileLoss loss, final Random random) throws IOException {
        final boolean areMarksOnDisk = random.nextBoolean();
        try (TestHost copy = killed.after(accident, random, areMarksOnDisk ? 1 : 0)) {
            loss.inflict(copy.realDirectory());
            try (Storage storage = copy.open(durability)) {
                assertEquals(promisedVotes, contentOf(storage.votes()));
                if (accident == Accident.KILL) {
                    assertTrue(has(storage, promises.acknowledged), "the loss is not noticed");
                    assertFalse(storage.votes().isEndInDoubt(), "damage is taken for a doubt");
                } else {
                    assertTrue(storage.votes().isEndInDoubt());
                    assertTrue(!areMarksOnDisk || lastIndex(storage) >= promises.committedIndex,
                            "the loss of a committed entry is not noticed");
                }
            } catch (final StorageException refusal) {
                requireRepairable(copy, durability, loss, refusal);
            }
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError(accident + ", " + loss + ": " + e.getMessage(), e);
        }
    }

    /** Only the loss of the votes is beyond repair, and only log and snapshots need one. */
    private void requireRepairable(final TestHost copy, final Durability durability,
            final FileLoss loss, final StorageException refusal) {
        if (loss.file().endsWith("hard-state")) {
            assertTrue(refusal.getMessage().contains("votes are unknown"), refusal::getMessage);
            return;
        }
        assertTrue(refusal.isDamage() && (loss.file().toString().startsWith("log")
                || loss.file().startsWith("snapshots")), refusal::getMessage);
        try (Storage repaired = copy.openForRepair(durability, 7)) {
            assertTrue(repaired.votes().isRepairing());
            assertEquals(promisedVotes.subList(0, 3), contentOf(repaired.votes()).subList(0, 3));
        }
    }

    private static long lastIndex(final Storage storage) {
        return Math.max(storage.log().lastIndex(),
                TestEntry.of(storage.snapshots().newest()).index());
    }

    /**
     * A log without the snapshot before it counts too. The node refuses that, unless its state
     * machine has those entries in a database.
     */
    private static boolean has(final Storage storage, final TestEntry entry) {
        final TestEntry snapshot = TestEntry.of(storage.snapshots().newest());
        return entry.index() <= snapshot.index() || entry.isIn(storage.log())
                && (snapshot.equals(TestEntry.NONE) || snapshot.isIn(storage.log()));
    }

    /** Deletes all but one file, which must be enough to tell that the directory is not new. */
    private void requireNotNew(final TestHost killed, final Path file) throws IOException {
        if (file.endsWith("lock") || Files.isDirectory(killed.realDirectory().resolve(file))) {
            return;
        }
        try (TestHost copy = killed.after(Accident.KILL, new Random(0), 0)) {
            for (final Path other : filesOf(copy)) {
                if (!file.startsWith(other)) {
                    IoUtil.delete(copy.realDirectory().resolve(other).toFile(), false);
                }
            }
            assertThrows(StorageException.class, () -> copy.open(Durability.FSYNC).close(),
                    "only " + file + " is left");
        }
    }
}
