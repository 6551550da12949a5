package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory.Settings;
import io.quorate.port.VoteStore;
import io.quorate.storage.mapped.MappedStorageFactory;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recovers real files of an upgraded member. Its newest segment lies in a used file, and has three
 * batches of one entry each; old batches lie behind them.
 */
@Timeout(60)
class UsedFileRecoveryTest {
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final int PAYLOAD = 1_976;
    private static final int BATCH = 2 << 10;
    private static final int BATCHES = SEGMENT_BYTES / BATCH;
    private static final int SECTOR = 512;
    /** Two segments are purged, two more were made before that, and the fifth is a used one. */
    private static final int LAST = 4 * BATCHES + 3;

    @TempDir
    private Path temp;

    private Path directory;
    private Storage storage;

    @BeforeEach
    void writeIntoAUsedFile() {
        directory = temp.resolve("running");
        storage = open();
        Await.until("the upgrade", () -> storage.votes().markUpgraded(5));
        append(2 * BATCHES + 1);
        storage.log().purgeTo(2 * BATCHES);
        Await.until("spare files", () -> !Files.exists(file(2)));
        append(2 * BATCHES + 2);
        final SnapshotWriter snapshot = storage.snapshots().begin(2 * BATCHES, 1);
        final UnsafeBuffer bytes = new UnsafeBuffer(SnapshotBytes.of(2 * BATCHES, 1, 10));
        snapshot.offer(bytes, 0, bytes.capacity());
        snapshot.finish();
        Await.until("a snapshot", () -> snapshot.state() == SnapshotWriter.State.DURABLE);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private Settings settings() {
        return new Settings(directory, SnapshotBytes.CLUSTER, 1, Durability.FSYNC, true,
                SEGMENT_BYTES, 4_000);
    }

    private Storage open() {
        return new MappedStorageFactory().open(settings());
    }

    private void append(final int count) {
        final LogStorage log = storage.log();
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD]);
        for (int i = 0; i < count; i++) {
            payload.setMemory(0, PAYLOAD, (byte) (log.lastIndex() | 1));
            log.append(1, EntryType.COMMAND, payload, 0, PAYLOAD);
            log.endBatch();
        }
        Await.until("durable entries", () -> log.durableIndex() == log.lastIndex());
    }

    private Path file(final int number) {
        return directory.resolve(String.format(Locale.ROOT, "log/%08d.log", number));
    }

    /** Goes on with a copy of the directory, as a kill leaves it. */
    private void kill() throws IOException {
        final VoteStore votes = storage.votes();
        votes.store(1, VoteStore.NOBODY, 0);
        Await.until("the next segment and the hard state",
                () -> storage.log().isReadyToReset() && votes.isDurable());
        final Path copy = Files.createTempDirectory(temp, "killed").resolve("member");
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(directory.relativize(file)));
            }
        }
        storage.close();
        directory = copy;
    }

    private void losePower() throws IOException {
        kill();
        SimulatedHostRestart.of(directory);
    }

    /** Puts old bytes into a range of the newest segment, from a place of the same alignment. */
    private void loseWrite(final int from, final int length) throws IOException {
        final byte[] bytes = Files.readAllBytes(file(5));
        System.arraycopy(bytes, from + 10 * BATCH, bytes, from, length);
        Files.write(file(5), bytes);
    }

    private long reopen() {
        storage = open();
        return storage.log().lastIndex();
    }

    private void assertDamaged() {
        final String refusal = assertThrows(StorageException.class, this::open).getMessage();
        assertTrue(refusal.contains("00000005.log is damaged at byte"), refusal);
    }

    private List<Long> lengthsSetAside() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("log"))) {
            return files.filter(file -> file.toString().contains(".torn-"))
                    .map(file -> file.toFile().length()).toList();
        }
    }

    @Test
    void oldBatchesBehindTheEndAreNeitherReadNorSetAside() throws IOException {
        kill();
        assertTrue(Batch.claims(new UnsafeBuffer(Files.readAllBytes(file(5))), 4 * BATCH));

        assertEquals(LAST, reopen());
        assertEquals(List.of(), lengthsSetAside());
    }

    @Test
    void aTornBatchIsSetAsideWithoutTheOldBytesBehindIt() throws IOException {
        losePower();
        loseWrite(2 * BATCH + SECTOR, SECTOR);

        assertEquals(LAST - 1, reopen());
        assertEquals(List.of((long) BATCH), lengthsSetAside());
    }

    @Test
    void anOldHeaderInPlaceOfTheLastZeroEndsTheLogForGood() throws IOException {
        losePower();
        loseWrite(3 * BATCH, SECTOR);

        assertEquals(LAST, reopen());
        kill();
        assertEquals(LAST, reopen());
        assertEquals(List.of(), lengthsSetAside());
    }

    @Test
    void anOldFrameOfTheSameIndexIsNotTakenForTheNewOne() throws IOException {
        losePower();
        final byte[] bytes = Files.readAllBytes(file(5));
        EntryFrame.write(new UnsafeBuffer(bytes), 2 * BATCH + Batch.HEADER_LENGTH, LAST, 1,
                EntryType.COMMAND, new UnsafeBuffer(new byte[PAYLOAD]), 0, PAYLOAD);
        Files.write(file(5), bytes);

        assertEquals(LAST - 1, reopen());
    }

    @Test
    void aBadBatchIsDamageIfThePageCacheIsStillThere() throws IOException {
        assumeTrue(MountId.of(temp) != MountId.UNKNOWN, "this file system has no mount id");
        kill();
        loseWrite(2 * BATCH + SECTOR, SECTOR);
        assertDamaged();
    }

    @Test
    void aLastBatchWithoutALengthIsSetAside() throws IOException {
        losePower();
        final byte[] bytes = Files.readAllBytes(file(5));
        Arrays.fill(bytes, 2 * BATCH, 2 * BATCH + Integer.BYTES, (byte) 0);
        Files.write(file(5), bytes);

        assertEquals(LAST - 1, reopen());
        assertEquals(List.of((long) BATCH), lengthsSetAside());
    }

    @Test
    void aBadBatchIsDamageAfterACleanStop() throws IOException {
        storage.close();
        SimulatedHostRestart.of(directory);
        loseWrite(3 * BATCH, SECTOR);                    // the last batch, which has no entries
        assertDamaged();
    }

    @ParameterizedTest
    @ValueSource(ints = {2 * BATCH, 2 * BATCH + SECTOR})
    void aBadBatchIsDamageIfALaterHeaderCallsItDurable(final int lost) throws IOException {
        append(1);
        losePower();
        loseWrite(lost, SECTOR);
        assertDamaged();
    }

    @Test
    void aLostLengthIsDamageIfALaterHeaderCallsItsBatchDurable() throws IOException {
        append(1);
        losePower();
        final byte[] bytes = Files.readAllBytes(file(5));
        Arrays.fill(bytes, 2 * BATCH, 2 * BATCH + SECTOR, (byte) 0);
        Files.write(file(5), bytes);
        assertDamaged();
    }

    @Test
    void aBadBatchIsDamageIfTheHardStateCallsItDurable() throws IOException {
        ((LogEndRecorder) storage.votes()).onSegment(5, LAST);
        losePower();
        loseWrite(2 * BATCH + SECTOR, SECTOR);
        assertDamaged();
    }

    @Test
    void aFileOfAnotherSegmentIsDamage() throws IOException {
        losePower();
        Files.copy(file(3), file(5), StandardCopyOption.REPLACE_EXISTING);
        assertDamaged();
    }

    @Test
    void anOperatorWhoAcceptsTheLossKeepsAllBytesBehindTheDamage() throws IOException {
        kill();
        loseWrite(2 * BATCH, SECTOR);

        new MappedStorageFactory().openDespiteLoss(settings()).close();

        assertEquals(LAST - 1, reopen());
        assertEquals(List.of((long) SEGMENT_BYTES - 2 * BATCH), lengthsSetAside());
    }

    @Test
    void noNumberIsUsedAgainAfterRestartsThatLeaveNoFileOfIt() {
        storage.close();
        reopen();
        assertTrue(Files.exists(file(6)));
        storage.close();
        reopen();                                        // deletes 6, which is empty
        storage.close();
        reopen();

        assertEquals(List.of(false, false, true),
                Stream.of(6, 7, 8).map(number -> Files.exists(file(number))).toList());
    }

    @Test
    void noNumberIsUsedAgainAfterItsFileWasLostAndTheLossAccepted() throws IOException {
        storage.close();
        Files.delete(file(5));
        new MappedStorageFactory().openDespiteLoss(settings()).close();
        Files.delete(file(6));
        new MappedStorageFactory().openDespiteLoss(settings()).close();

        assertEquals(List.of(false, false, true),
                Stream.of(5, 6, 7).map(number -> Files.exists(file(number))).toList());
    }

    @Test
    void beforeTheUpgradeFilesAreFilledWithZerosAndBatchesHaveFormat1() throws IOException {
        storage.close();
        directory = temp.resolve("not-upgraded");
        storage = open();
        append(2 * BATCHES + 1);
        storage.log().purgeTo(2 * BATCHES);
        Await.until("spare files", () -> !Files.exists(file(2)));
        append(2 * BATCHES + 2);

        final UnsafeBuffer newest = new UnsafeBuffer(Files.readAllBytes(file(5)));
        assertEquals(2 * BATCH, newest.getInt(2 * BATCH + 12, ByteOrder.LITTLE_ENDIAN));
        assertTrue(Batch.isZero(newest, 3 * BATCH, SEGMENT_BYTES));
    }
}
