package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory.Settings;
import io.quorate.port.VoteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a directory remembers of the host and of the kind of storage that used it last. */
class SegmentedStorageTest {
    private static final PageCacheId NO_BOOT_ID = new PageCacheId(HostBootId.UNKNOWN, 7);
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final PageCacheId BOOT = new PageCacheId(new UUID(1, 1), 7);
    private static final PageCacheId NEXT_BOOT = new PageCacheId(new UUID(1, 2), 7);

    @TempDir
    private Path directory;

    private TestDisk disk = new TestDisk(SEGMENT_BYTES);

    private Settings settings(final Durability durability, final boolean isAlone) {
        return new Settings(directory.resolve("m"), 1, 1, durability, true, SEGMENT_BYTES, 1000,
                isAlone);
    }

    private Storage open(final Durability durability, final String name, final PageCacheId boot) {
        return new SegmentedStorage(settings(durability, false), name,
                (path, bytes, kept) -> disk, any -> boot, Opening.AS_IT_IS).open();
    }

    private Storage openDespiteLoss(final Durability durability) {
        return new SegmentedStorage(settings(durability, true), "test",
                (path, bytes, kept) -> disk, any -> NEXT_BOOT, Opening.DESPITE_LOSS).open();
    }

    private static void append(final Storage storage, final int count) {
        for (int i = 0; i < count; i++) {
            storage.log().append(1, EntryType.COMMAND, new UnsafeBuffer(new byte[500]), 0, 500);
            storage.log().endBatch();
        }
        Await.until("durable entries",
                () -> storage.log().durableIndex() == storage.log().lastIndex());
        storage.log().noteCommitted(storage.log().lastIndex());
    }

    /** Leaves the directory as a process leaves it that is killed now; then closes the storage. */
    private void kill(final Storage storage) throws IOException {
        final Path hardState = directory.resolve("m").resolve("hard-state");
        final VoteStore votes = storage.votes();
        votes.store(votes.term(), votes.votedFor(), votes.promiseNs()); // after the newest segment
        Await.until("a hard state that is written", votes::isDurable);
        final byte[] left = Files.readAllBytes(hardState);
        final TestDisk found = disk.afterKill();
        try {
            storage.close();
        } catch (final StorageException e) {
            // a sync has failed before
        }
        Files.write(hardState, left);
        disk = found;
    }

    private String refusal(final Durability durability, final PageCacheId boot) {
        return assertThrows(StorageException.class, () -> open(durability, "test", boot))
                .getMessage();
    }

    @Test
    void aClosedLogSurvivesPowerLossWhateverTheDurability() {
        for (final Durability durability : new Durability[] {Durability.PAGE_CACHE,
            Durability.FSYNC}) {
            for (final PageCacheId boot : new PageCacheId[] {BOOT, NEXT_BOOT}) {
                try (Storage storage = open(durability, "test", boot)) {
                    append(storage, 3);
                }
            }
        }
        try (Storage storage = open(Durability.FSYNC, "test", BOOT)) {
            assertEquals(12, storage.log().lastIndex());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers")
    void withoutABootIdOnlyTheClocksLetAKilledProcessReturn() throws IOException {
        kill(open(Durability.PAGE_CACHE, "test", NO_BOOT_ID));
        kill(open(Durability.PAGE_CACHE, "test", NO_BOOT_ID));

        Files.delete(directory.resolve("m").resolve(RebootCheckByClocks.FILE));

        final String refusal = refusal(Durability.PAGE_CACHE, NO_BOOT_ID);
        assertTrue(refusal.contains("neither boot id nor clocks"), refusal);
    }

    @Test
    void aKilledProcessWithPageCacheDurabilityIsRefusedAfterAReboot() throws IOException {
        final Storage storage = open(Durability.PAGE_CACHE, "test", BOOT);
        append(storage, 3);
        kill(storage);
        for (final Durability durability : new Durability[] {Durability.PAGE_CACHE,
            Durability.FSYNC}) {
            final String refusal = refusal(durability, NEXT_BOOT);
            assertTrue(refusal.contains("may be lost"), refusal);
        }
        open(Durability.FSYNC, "test", BOOT).close();
    }

    @Test
    void anOperatorWhoAcceptsTheLossOfThePageCacheKeepsTheRest() throws IOException {
        final Storage storage = open(Durability.PAGE_CACHE, "test", BOOT);
        append(storage, 3);
        kill(storage);
        openDespiteLoss(Durability.PAGE_CACHE).close();
        try (Storage again = open(Durability.PAGE_CACHE, "test", NEXT_BOOT)) {
            assertEquals(3, again.log().lastIndex());
            assertTrue(again.votes().lossTerm() >= 2_000);
        }
    }

    @Test
    void aLogThatHasLostItsNewestFileIsRefusedByName() throws IOException {
        final Storage storage = open(Durability.FSYNC, "test", BOOT);
        append(storage, 300);                            // three segments
        kill(storage);
        final TestDisk whole = disk.afterKill();
        final int newest = disk.numbers().getLast();
        for (int lost = newest; lost > 1; lost--) {
            disk.remove(lost);
        }
        final String refusal = refusal(Durability.FSYNC, BOOT);
        assertTrue(refusal.contains(".log is missing"), refusal);
        disk = whole;
        open(Durability.FSYNC, "test", BOOT).close();
        final int last = disk.numbers().get(disk.numbers().size() - 2);
        Arrays.fill(disk.file(last).bytes(), (byte) 0);
        final String second = refusal(Durability.FSYNC, BOOT);
        assertTrue(second.contains("is truncated"), second);
        openDespiteLoss(Durability.FSYNC).close();
        open(Durability.FSYNC, "test", BOOT).close();
    }

    /** After it the page cache calls clean what the disk never got. */
    @Test
    void bytesOfAFailedSyncAreWrittenAgainBeforeTheyCountAsDurable() throws IOException {
        final Storage storage = open(Durability.FSYNC, "test", BOOT);
        append(storage, 3);
        failToSync(storage);
        assertAllSurvivesARestartAndAPowerLoss(storage);
    }

    /** The disk loses the write of entry 4 and reports that only when entry 5 is synced. */
    @Test
    void aLostWriteThatTheNextSyncReportsIsWrittenAgainToo() throws IOException {
        final Storage storage = open(Durability.FSYNC, "test", BOOT);
        append(storage, 3);
        disk.loseNext();
        append(storage, 1);
        failToSync(storage);
        assertAllSurvivesARestartAndAPowerLoss(storage);
    }

    private void failToSync(final Storage storage) {
        disk.failNext(new IOException("Input/output error"));
        final long last = storage.log().append(1, EntryType.COMMAND,
                new UnsafeBuffer(new byte[500]), 0, 500);
        storage.log().endBatch();
        Await.until("a failed sync", () -> {
            try {
                return storage.log().durableIndex() >= last;
            } catch (final StorageException e) {
                return true;
            }
        });
    }

    private void assertAllSurvivesARestartAndAPowerLoss(final Storage storage)
            throws IOException {
        final long last = storage.log().lastIndex();
        kill(storage);
        final Storage again = open(Durability.FSYNC, "test", BOOT);
        assertEquals(last, again.log().durableIndex());
        final TestDisk afterPowerLoss = disk.afterPowerLoss(new Random() {
            @Override
            public boolean nextBoolean() {
                return true;                             // nothing that was not synced is there
            }
        });
        again.close();
        disk = afterPowerLoss;
        assertEquals(last, disk.recoverReadOnly(again.votes().identity()).lastIndex());
    }

    @Test
    void twoConcurrentFirstStartsCreateOneStorage() {
        final SegmentedStorage slow = new SegmentedStorage(settings(Durability.FSYNC, false),
                "test", (path, bytes, kept) -> disk, any -> BOOT, Opening.AS_IT_IS);
        slow.checkUnlocked();                                     // there is nothing yet
        final long identity;
        try (Storage storage = open(Durability.FSYNC, "test", BOOT)) {
            append(storage, 3);
            identity = storage.votes().identity();
        }
        try (Storage storage = slow.lockAndOpen()) {
            assertEquals(identity, storage.votes().identity());
            assertEquals(3, storage.log().lastIndex());
        }
    }

    @Test
    void aRepairKeepsTermAndVoteAndIsRememberedUntilItEnds() throws IOException {
        try (Storage storage = open(Durability.FSYNC, "test", BOOT)) {
            storage.votes().store(7, 2, 0);
            append(storage, 3);
        }
        disk.file(1).bytes()[100] ^= 1;
        assertTrue(assertThrows(StorageException.class, () -> open(Durability.FSYNC, "test", BOOT))
                .isDamage());

        new SegmentedStorage(settings(Durability.FSYNC, true), "test",
                (path, bytes, kept) -> disk, any -> BOOT, Opening.FOR_REPAIR).open().close();
        try (Storage storage = open(Durability.FSYNC, "test", BOOT)) {
            assertEquals(0, storage.log().lastIndex());
            assertEquals(7, storage.votes().term());
            assertEquals(2, storage.votes().votedFor());
            assertEquals(0, storage.votes().lossTerm());
            assertTrue(storage.votes().isRepairing());
            storage.votes().endRepair();
        }
        try (Storage storage = open(Durability.FSYNC, "test", BOOT)) {
            assertFalse(storage.votes().isRepairing());
        }
    }

    @Test
    void syncedEntriesSurviveARebootOfTheHost() {
        open(Durability.PAGE_CACHE, "test", BOOT).close();
        open(Durability.FSYNC, "test", BOOT).close();
        try (Storage storage = open(Durability.FSYNC, "test", NEXT_BOOT)) {
            assertEquals(3, storage.votes().incarnation());
        }
    }

    @Test
    void aDirectoryOfAnotherKindOfStorageIsRefused() {
        open(Durability.FSYNC, "test", BOOT).close();
        final StorageException refusal = assertThrows(StorageException.class,
                () -> open(Durability.FSYNC, "other", BOOT));
        assertTrue(refusal.getMessage().contains("storage = test"), refusal.getMessage());
    }

    @Test
    void aDirectoryIsUnlockedWhenOpeningItFailed() {
        disk.fill();
        final StorageException refusal = assertThrows(StorageException.class,
                () -> open(Durability.FSYNC, "test", BOOT));
        assertTrue(refusal.getMessage().contains("No space left"), refusal.getMessage());
        assertThrows(StorageException.class, () -> open(Durability.FSYNC, "other", BOOT));
    }
}
