package io.quorate.storage.segment;

import static io.quorate.port.Durability.FSYNC;
import static io.quorate.port.Durability.PAGE_CACHE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection;
import io.quorate.port.VoteStore;
import io.quorate.storage.segment.TestHost.Accident;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backs each cell of the tables in docs/operate/plan.md that say what a durability can
 * lose. The member has entries 1 to 30 in batches of 10, and a snapshot of entry 15.
 */
public abstract class DurabilityTableContract {
    /** Beyond the term to which a recovery moves. */
    private static final long FAR_TERM = 1_050_000_000_000L;
    private static final int SNAPSHOT = 15;
    private static final int LAST = 30;
    private static final int PAYLOAD = 600;

    private final Segments.Opener opener;
    private final List<TestHost> hosts = new ArrayList<>();
    private LogLines warnings;
    private TestHost host;
    private Storage storage;

    /** For the storage with those segments. */
    protected DurabilityTableContract(final Segments.Opener opener) {
        this.opener = opener;
    }

    @BeforeAll
    static void assumeAForgetfulVolume() {
        assumeFalse(OS.WINDOWS.isCurrentOs(), "needs inode numbers");
    }

    @BeforeEach
    void createHost(@TempDir final Path temp) throws IOException {
        warnings = LogLines.of(StorageLogger.NAME);
        host = TestHost.in(temp, opener, 64 << 10);
        hosts.add(host);
    }

    @AfterEach
    void close() {
        storage.close();
        warnings.close();
        hosts.forEach(TestHost::close);
    }

    private static TestEntry entry(final long index) {
        return new TestEntry(index, 1);
    }

    private void run(final Durability durability) {
        storage = host.open(durability);
        Await.until("the upgrade", () -> storage.votes().markUpgraded(5));
        storage.votes().store(1, VoteStore.NOBODY, 0);
        appendBatches(LAST);
        entry(SNAPSHOT).snapshotIn(storage);
    }

    private void appendBatches(final long lastIndex) {
        final LogStorage log = storage.log();
        while (log.lastIndex() < lastIndex) {
            entry(log.lastIndex() + 1).appendTo(log, PAYLOAD);
            if (log.lastIndex() % 10 == 0) {
                log.endBatch();
                Await.until("a durable batch", () -> log.durableIndex() == log.lastIndex());
            }
        }
        awaitIdleDisk();
    }

    /** An accident while the next segment is being created would add a warning about that file. */
    private void awaitIdleDisk() {
        Await.until("an idle disk",
                () -> storage.log().isReadyToReset() && storage.votes().isDurable());
    }

    /** Nothing that was not synced is on the disk afterwards. */
    private void suffer(final Accident accident) throws IOException {
        host = host.after(accident, new Random(1), 0);
        hosts.add(host);
        storage.close();
    }

    private void assertOpensWith(final long lastIndex, final Durability durability) {
        storage.close();
        storage = host.open(durability);
        assertEquals(entry(SNAPSHOT), TestEntry.of(storage.snapshots().newest()));
        for (long index = SNAPSHOT; index <= lastIndex; index++) {
            assertTrue(entry(index).isIn(storage.log()), "entry " + index);
        }
        assertEquals(lastIndex, storage.log().lastIndex());
        awaitIdleDisk();
    }

    private String assertRefused(final Durability durability, final String words) {
        final String refusal =
                assertThrows(StorageException.class, () -> host.open(durability)).getMessage();
        assertTrue(refusal.contains(words), refusal);
        return refusal;
    }

    private void assertWarned(final String pattern) {
        assertTrue(warnings.lines().stream().anyMatch(line -> line.matches(".*" + pattern + ".*")),
                warnings.lines()::toString);
    }

    private Path snapshotFile() throws IOException {
        return host.files().getLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void aKillLosesNothingEvenWhereTheMountIsUnknown(final Durability durability)
            throws IOException {
        run(durability);
        suffer(Accident.KILL);
        assertOpensWith(LAST, durability);
        suffer(Accident.KILL);
        host = host.withoutMountId();
        assertOpensWith(LAST, durability);
        assertEquals(List.of(), warnings.lines());
    }

    @ParameterizedTest
    @CsvSource({"FSYNC, POWER_FAILURE", "PAGE_CACHE, POWER_FAILURE", "PAGE_CACHE, REMOUNT"})
    void nothingIsLostAfterACleanStop(final Durability durability, final Accident accident)
            throws IOException {
        run(durability);
        storage.close();
        suffer(accident);
        assertOpensWith(LAST, durability);
    }

    /** Seed 530 of {@link AccidentContract} has found it. */
    @Test
    void fsyncLosesNothingThoughItsFirstStartWasKilledBeforeItSyncedTheHardStatesName()
            throws IOException {
        final TestHost first = host;
        first.volume().observe(step -> {
            if (host.equals(first) && Files.exists(first.directory().resolve("hard-state"))) {
                host = first.after(Accident.KILL, new Random(1), 0);
            }
        });
        first.open(FSYNC).close();
        hosts.add(host);
        run(FSYNC);
        suffer(Accident.POWER_FAILURE);
        assertOpensWith(LAST, FSYNC);
    }

    @ParameterizedTest
    @CsvSource({"POWER_FAILURE, true", "REMOUNT, true", "REMOUNT, false"})
    void fsyncLosesOnlyABatchThatWasNeverAcknowledged(final Accident accident,
            final boolean hasMountId) throws IOException {
        run(FSYNC);
        final TestHost running = host;
        running.volume().observe(step -> {
            if (step.startsWith("sync") && step.contains("/log/")
                    && host.equals(running)) {
                host = running.after(accident, new Random(1), 1);
            }
        });
        appendBatches(LAST + 10);
        hosts.add(host);
        host.loseSector(entry(LAST + 5).mark());
        host = hasMountId ? host : host.withoutMountId();
        if (!hasMountId && reusesFiles()) {
            assertRefused(FSYNC, "is damaged");          // it could as well be that
            host.openDespiteLoss(FSYNC).close();
        }
        assertOpensWith(LAST, FSYNC);
        assertWarned("00000001.* entries 31 to 40 ");
    }

    private void failSyncsOfTheLog() {
        host.volume().observe(step -> {
            if (step.startsWith("sync") && step.contains("/log/")) {
                throw new IOException("Input/output error");
            }
        });
    }

    @Test
    void fsyncAcknowledgesNothingThatTheDiskFailedToWrite() {
        run(FSYNC);
        failSyncsOfTheLog();
        final String failure =
                assertThrows(StorageException.class, () -> appendBatches(LAST + 10)).getMessage();
        assertTrue(failure.contains("check the disk") && !failure.contains("page-cache"), failure);
        host.volume().observe(step -> {});

        assertOpensWith(LAST + 10, FSYNC);               // written again from the page cache
    }

    @ParameterizedTest(name = "the kernel drops the pages: {0}")
    @ValueSource(booleans = {false, true})
    void pageCacheIsRefusedAfterAFailedSyncIfEntriesAreMissing(final boolean areDropped)
            throws IOException {
        run(PAGE_CACHE);
        final Path segment = host.files().get(1);
        final byte[] onDisk = Files.readAllBytes(segment);
        appendBatches(LAST + 10);
        failSyncsOfTheLog();
        assertThrows(StorageException.class, storage::close);
        host.volume().observe(step -> {});

        if (areDropped) {
            Files.write(segment, onDisk);
            assertRefused(PAGE_CACHE, "ends with entry 30, but it had reached entry 40");
            host.openDespiteLoss(PAGE_CACHE).close();
        }
        assertOpensWith(areDropped ? LAST : LAST + 10, PAGE_CACHE);
    }

    @ParameterizedTest(name = "the kernel drops the pages: {0}")
    @ValueSource(booleans = {false, true})
    void replacedEntriesDoNotHideWhatAFailedSyncHasLost(final boolean areDropped)
            throws IOException {
        run(PAGE_CACHE);
        final Path segment = host.files().get(1);
        final byte[] onDisk = Files.readAllBytes(segment);
        final TestEntry replacement = new TestEntry(LAST - 5, 2);
        storage.log().truncateFrom(replacement.index());
        replacement.appendTo(storage.log(), PAYLOAD);
        storage.log().endBatch();
        failSyncsOfTheLog();
        assertThrows(StorageException.class, storage::close);
        host.volume().observe(step -> {});

        if (areDropped) {
            Files.write(segment, onDisk);
            assertRefused(PAGE_CACHE, "ends with entry 30, but it had reached entry 25 of term 2");
            assertEquals(25, host.inspect().losses().get(0).lastIndex());
        } else {
            storage = host.open(PAGE_CACHE);
            assertTrue(replacement.isIn(storage.log()));
        }
    }

    @Test
    void pageCacheNoticesWhatTheKernelDroppedIfTheMemberWasKilledBeforeItMetTheError()
            throws IOException {
        run(PAGE_CACHE);
        final byte[] onDisk = Files.readAllBytes(host.files().get(1));
        appendBatches(LAST + 10);
        suffer(Accident.KILL);
        Files.write(host.files().get(1), onDisk);

        assertRefused(PAGE_CACHE, "ends with entry 30, but it had reached at least entry 40");
    }

    @ParameterizedTest
    @CsvSource({"POWER_FAILURE, the host was restarted", "REMOUNT, mounted again"})
    void pageCacheIsRefusedAndLosesOnlyTheNewestWrites(final Accident accident, final String words)
            throws IOException {
        run(PAGE_CACHE);
        host.volume().writeBack();
        appendBatches(LAST + 10);
        storage.votes().store(999, 2, 0);
        suffer(accident);
        assertRefused(PAGE_CACHE, words);
        host.openDespiteLoss(PAGE_CACHE).close();
        assertOpensWith(LAST, PAGE_CACHE);
        assertTrue(storage.votes().lossTerm() > 999 + 2_000);
    }

    @Test
    void pageCacheKeepsASnapshotForWhichOlderDataWasDeleted() throws IOException {
        run(PAGE_CACHE);
        host.volume().writeBack();
        final List<Path> older = List.of(host.files().get(1), snapshotFile());
        appendBatches(150);
        entry(150).snapshotIn(storage);
        storage.log().purgeTo(150);
        Await.until("the deletions", () -> older.stream().noneMatch(Files::exists));
        suffer(Accident.POWER_FAILURE);
        storage = host.openDespiteLoss(PAGE_CACHE);
        assertEquals(entry(150), TestEntry.of(storage.snapshots().newest()));
    }

    @Test
    void pageCacheNeverUsesATermAgainThatAPowerFailureHasTakenBack() throws IOException {
        run(PAGE_CACHE);
        for (final long term : new long[] {FAR_TERM + 1, FAR_TERM + 999}) {
            storage.votes().store(term, 2, 0);
            Await.until("a durable vote", storage.votes()::isDurable);
        }
        suffer(Accident.POWER_FAILURE);
        storage = host.openDespiteLoss(PAGE_CACHE);
        assertTrue(storage.votes().term() > FAR_TERM + 999);
    }

    /** The limit that the manual names. */
    @Test
    void pageCacheMissesARemountWhereTheMountIsUnknown() throws IOException {
        run(PAGE_CACHE);
        host.volume().writeBack();
        appendBatches(LAST + 10);
        suffer(Accident.REMOUNT);
        host = host.withoutMountId();
        assertOpensWith(LAST, PAGE_CACHE);
    }

    /** Entries 11 to 15 share their batch with entries that the snapshot does not cover. */
    @ParameterizedTest
    @CsvSource({"FSYNC, 3, 0", "PAGE_CACHE, 1, -40", "FSYNC, 12, -14", "PAGE_CACHE, 15, 0"})
    void damageInEntriesThatTheSnapshotCoversLosesNothing(final Durability durability,
            final long index, final int offset) throws IOException {
        run(durability);
        suffer(Accident.KILL);
        host.damage(entry(index).mark(), offset);
        assertOpensWith(LAST, durability);
        assertWarned("00000001.* entries up to 1[05] .*nothing is lost");

        warnings.lines().clear();
        assertOpensWith(LAST, durability);
        assertEquals(List.of(), warnings.lines(), "the damage is gone from the file");
    }

    @Test
    void damageInTheLastBatchLosesNothingIfTheSnapshotCoversIt() throws IOException {
        run(FSYNC);
        entry(LAST).snapshotIn(storage);
        suffer(Accident.KILL);
        host.damage(entry(LAST).mark(), 0);
        storage = host.open(FSYNC);
        assertEquals(entry(LAST), TestEntry.of(storage.snapshots().newest()));
        assertWarned("00000001.* entries 21 to 30 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void damageInLaterEntriesIsRefusedAndRecoverKeepsTheBatchesBeforeIt(final Durability durability)
            throws IOException {
        run(durability);
        suffer(Accident.KILL);
        host.damage(entry(25).mark(), 0);
        assertRefused(durability, "is damaged at byte");
        host.openDespiteLoss(durability).close();
        assertWarned("00000001.* set aside, including entries 21 to 30 ");
        assertOpensWith(20, durability);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void damageToTheLastBatchAndAPowerFailureNeverLoseItInSilence(final Durability durability)
            throws IOException {
        run(durability);
        host.volume().writeBack();
        suffer(Accident.POWER_FAILURE);
        host.damage(entry(21).mark(), -EntryFrame.HEADER_LENGTH - 8);
        if (durability == FSYNC && reusesFiles()) {
            assertOpensWith(20, durability);
            assertWarned("00000001.* any entries from 21 on");
        } else {
            assertRefused(durability, durability == FSYNC ? "is damaged" : "not closed");
        }
    }

    @Test
    void damageToTheLastBatchIsRefusedAfterAKillEvenWhereTheMountIsUnknown() throws IOException {
        run(FSYNC);
        suffer(Accident.KILL);
        host.damage(entry(21).mark(), 0);
        host = host.withoutMountId();
        assertRefused(FSYNC, "is damaged");
    }

    @Test
    void aPowerFailureLeavesADoubtThatOutlastsRestartsUntilItIsEnded() throws IOException {
        run(FSYNC);
        suffer(Accident.POWER_FAILURE);
        assertOpensWith(LAST, FSYNC);
        assertOpensWith(LAST, FSYNC);
        assertTrue(storage.votes().isEndInDoubt());
        assertEquals(List.of(), warnings.lines());

        storage.votes().endRepair();
        storage.close();
        suffer(Accident.POWER_FAILURE);
        assertOpensWith(LAST, FSYNC);
        assertFalse(storage.votes().isEndInDoubt());
    }

    @Test
    void aLostHeaderOfTheLastBatchIsNamedAfterAPowerFailure() throws IOException {
        run(FSYNC);
        suffer(Accident.POWER_FAILURE);
        final Path segment = host.files().get(1);
        final UnsafeBuffer bytes = new UnsafeBuffer(Files.readAllBytes(segment));
        final int last = IntStream.range(0, bytes.capacity())
                .filter(at -> Batch.claims(bytes, at)).max().orElseThrow();
        final int prefix = reusesFiles() ? 0 : 8;        // Chronicle's own header
        bytes.setMemory(last - prefix, prefix + Batch.HEADER_LENGTH, (byte) 0);
        Files.write(segment, bytes.byteArray());
        assertOpensWith(20, FSYNC);
        assertWarned("00000001.* any entries from 21 on");
    }

    @Test
    void aLostSegmentIsRefusedAfterAPowerFailureOnceOneOfItsEntriesWasCommitted()
            throws IOException {
        run(FSYNC);
        storage.log().noteCommitted(LAST);
        storage.votes().store(2, VoteStore.NOBODY, 0);
        awaitIdleDisk();
        suffer(Accident.POWER_FAILURE);
        Files.delete(host.files().get(1));
        assertRefused(FSYNC, "is missing: the log ends with entry 15, but it had reached at least");
    }

    @ParameterizedTest
    @EnumSource(value = Accident.class, names = {"KILL", "POWER_FAILURE"})
    void committedEntriesThatANewHistoryReplacesAreNotMissed(final Accident accident)
            throws IOException {
        run(FSYNC);
        storage.log().noteCommitted(LAST);
        assertOpensWith(LAST, FSYNC);
        storage.log().truncateFrom(21);
        new TestEntry(21, 5_000).appendTo(storage.log(), PAYLOAD);
        storage.log().endBatch();
        Await.until("a durable batch", () -> storage.log().durableIndex() == 21);
        suffer(accident);
        storage = host.open(FSYNC);
        assertEquals(21, storage.log().lastIndex());
    }

    @Test
    void aLostRecordOfTheEndIsDamage() throws IOException {
        run(FSYNC);
        suffer(Accident.KILL);
        Files.delete(host.directory().resolve("log-end"));
        final StorageException refusal =
                assertThrows(StorageException.class, () -> host.open(FSYNC));
        assertTrue(refusal.isDamage() && refusal.getMessage().contains("log-end is missing"),
                refusal::getMessage);
    }

    /** Such a build writes the hard state without the values behind the record. */
    @Test
    void aRecordOfTheEndFromBeforeARunOfAnOlderBuildIsIgnored() throws IOException {
        run(FSYNC);
        final Path marks = host.realDirectory().resolve("log-end");
        final byte[] outdated = Files.readAllBytes(marks);
        storage.log().truncateFrom(21);
        storage.close();
        Files.write(marks, outdated);
        final byte[] hardState = Files.readAllBytes(host.files().get(0));
        Arrays.fill(hardState, 288, 4_096, (byte) 0);
        Arrays.fill(hardState, 4_096 + 288, 8_192, (byte) 0);
        Files.write(host.files().get(0), hardState);
        assertOpensWith(20, FSYNC);
        assertEquals(List.of(), warnings.lines());
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void aFileThatIsDeletedUnderARunningMemberIsNotBlamedOnTheDisk(final Durability durability)
            throws IOException {
        run(durability);
        assumeTrue(reusesFiles(), "Chronicle's segments are deleted without an error");
        Files.delete(host.files().get(1));
        appendBatches(150);
        storage.log().purgeTo(150);
        final String failure = assertThrows(StorageException.class,
                () -> Await.until("a failure", () -> storage.log().durableIndex() < 0))
                .getMessage();
        assertTrue(failure.contains("no other program deletes"), failure);
        assertFalse(failure.contains("page-cache") || failure.contains("check the disk"), failure);
    }

    /** In files that were full of zeros, damage does not look like a torn tail. */
    private boolean reusesFiles() {
        return opener.open(host.directory(), 64 << 10, FSYNC).reusesFiles();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void aDamagedSnapshotLosesNothingWhileTheLogHoldsItsEntries(final Durability durability)
            throws IOException {
        run(durability);
        suffer(Accident.KILL);
        host.volume().flip(snapshotFile(), 700, 1);
        storage = host.open(durability);
        assertNull(storage.snapshots().newest());
        assertTrue(entry(1).isIn(storage.log()) && entry(LAST).isIn(storage.log()));
        assertWarned("15-1.snapshot is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void aDamagedSnapshotThatNothingReplacesIsRefusedAndRecoverFallsBackToAnOlderOne(
            final Durability durability) throws IOException {
        run(durability);
        final Path older = snapshotFile();
        entry(100).snapshotIn(storage);
        storage.log().resetTo(100, 1);
        storage.close();
        host.volume().flip(snapshotFile(), 700, 1);
        assertRefused(durability, "100-1.snapshot is damaged");
        assertThrows(StorageException.class, () -> host.openDespiteLoss(durability));

        Files.write(older, SnapshotBytes.of(SNAPSHOT, 1, 1_500));
        storage = host.openDespiteLoss(durability);

        assertEquals(entry(SNAPSHOT), TestEntry.of(storage.snapshots().newest()));
        assertEquals(0, storage.log().lastIndex());
    }

    @Test
    void aDamagedSnapshotBeyondTheEndOfTheLogIsRefused() throws IOException {
        run(FSYNC);
        entry(100).snapshotIn(storage);
        suffer(Accident.POWER_FAILURE);
        host.volume().flip(snapshotFile(), 700, 1);
        assertRefused(FSYNC, "ends with entry 30");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FSYNC", "PAGE_CACHE"})
    void oneDamagedCopyOfTheHardStateLosesNothingAndTwoAreRefused(final Durability durability)
            throws IOException {
        run(durability);
        suffer(Accident.KILL);
        host.volume().flip(host.files().get(0), 48, 1);
        assertOpensWith(LAST, durability);
        assertEquals(1, storage.votes().term());
        suffer(Accident.KILL);
        host.volume().flip(host.files().get(0), 48, 1);
        host.volume().flip(host.files().get(0), 4_096 + 48, 1);
        assertRefused(durability, "damaged in both");
    }

    @Test
    void anInspectionReportsWhatRecoverKeepsAndLosesAndChangesNothing() throws IOException {
        run(FSYNC);
        assertThrows(StorageException.class, host::inspect, "the member runs");
        storage.close();
        assertEquals(new StorageInspection(SNAPSHOT, 1, 1, LAST, 1, 1, LAST, null, List.of()),
                host.inspect());
        host.damage(entry(25).mark(), 0);
        final String refusal = assertRefused(FSYNC, "is damaged");
        final List<String> before = contents();

        final StorageInspection found = host.inspect();

        assertEquals(before, contents());
        assertEquals(new StorageInspection(SNAPSHOT, 1, 1, 20, 1, 1, LAST, refusal,
                found.losses()), found);
        host.openDespiteLoss(FSYNC).close();
        assertEquals(warnings.lines(),
                found.losses().stream().map(StorageInspection.Loss::description).toList());
    }

    private List<String> contents() throws IOException {
        final List<String> contents = new ArrayList<>();
        for (final Path file : host.volume().files(host.directory())) {
            contents.add(file + " " + Arrays.hashCode(Files.readAllBytes(file)));
        }
        return contents;
    }
}
