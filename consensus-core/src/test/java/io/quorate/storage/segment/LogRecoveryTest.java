package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Loses or changes each byte of a log with three batches. The first batch was known to be durable
 * when the last was written.
 */
@Timeout(60)
class LogRecoveryTest {
    private static final long IDENTITY = 42;
    private static final int PAYLOAD = 700;              // a frame is longer than a sector
    private static final int ENTRIES = 3;                // in each batch
    private static final int FRAME = EntryFrame.frameLength(PAYLOAD);
    private static final int BATCH = Batch.HEADER_LENGTH + ENTRIES * FRAME;
    private static final int SEGMENT_BYTES = 16 << 10;
    private static final int SECTOR = 512;

    private TestDisk written;

    @BeforeEach
    void writeThreeBatches() throws IOException {
        final TestDisk disk = new TestDisk(SEGMENT_BYTES);
        final SegmentedLog log =
                disk.open(IDENTITY, Durability.FSYNC, PAYLOAD);
        appendBatch(log);
        while (log.durableIndex() < ENTRIES) {
            Thread.onSpinWait();
        }
        disk.hold();                                     // no more is known to be durable
        appendBatch(log);
        appendBatch(log);
        written = disk.afterKill();
        disk.release();
        log.close();
    }

    private static void appendBatch(final SegmentedLog log) {
        final byte[] bytes = new byte[PAYLOAD];
        Arrays.fill(bytes, (byte) 'x');
        for (int i = 0; i < ENTRIES; i++) {
            log.append(1, EntryType.COMMAND, new UnsafeBuffer(bytes), 0, PAYLOAD);
        }
        log.endBatch();
    }

    private TestDisk damaged(final Damager damager) {
        final TestDisk disk = written.afterKill();
        damager.damage(disk.file(1).bytes());
        return disk;
    }

    private interface Damager {
        void damage(byte[] bytes);
    }

    private static long recover(final TestDisk disk) throws IOException {
        final LogRecovery recovery = disk.recover(IDENTITY);
        return recovery.lastIndex();
    }

    private static void assertRefused(final TestDisk disk, final int at) {
        final byte[] before = disk.file(1).bytes().clone();
        final StorageException refusal = assertThrows(StorageException.class,
                () -> disk.recoverReadOnly(IDENTITY), "byte " + at);
        assertTrue(refusal.getMessage().startsWith("1.log is damaged at byte "),
                refusal.getMessage());
        assertTrue(Arrays.equals(before, disk.file(1).bytes()), "a refusal changes nothing");
    }

    @Test
    void anUndamagedLogIsWholeAgain() throws IOException {
        assertEquals(3 * ENTRIES, recover(damaged(bytes -> {})));
    }

    @Test
    void aFlippedBitAnywhereIsFoundOrIsPadding() throws IOException {
        for (int bit = 0; bit < 3 * BATCH * Byte.SIZE; bit++) {
            final int at = bit / Byte.SIZE;
            final int mask = 1 << bit % Byte.SIZE;
            final TestDisk disk = damaged(bytes -> bytes[at] = (byte) (bytes[at] ^ mask));
            if (isPadding(at)) {
                assertEquals(3 * ENTRIES, recover(disk));
            } else {
                assertRefused(disk, at);
            }
        }
    }

    private static boolean isPadding(final int at) {
        final int inBatch = at % BATCH - Batch.HEADER_LENGTH;
        return inBatch >= 0 && inBatch % FRAME >= EntryFrame.HEADER_LENGTH + PAYLOAD;
    }

    /** The log ends with the last batch that reached the disk. */
    @Test
    void aTailThatNeverArrivedIsCutWhereverItBegins() throws IOException {
        for (int from = BATCH; from < 3 * BATCH; from++) {
            final int start = from;
            final TestDisk disk =
                    damaged(bytes -> Arrays.fill(bytes, start, bytes.length, (byte) 0));
            final int whole = (from + FRAME - EntryFrame.HEADER_LENGTH - PAYLOAD) / BATCH;
            if (isTornLikeADisk(from)) {
                assertEquals((long) whole * ENTRIES, recover(disk), "cut at byte " + from);
                assertEquals((long) whole * ENTRIES, recover(disk), "and again");
            }
        }
    }

    /** A batch whose end alone is missing within a sector was not torn by a disk. */
    private static boolean isTornLikeADisk(final int at) {
        return at % SECTOR == 0 || at % BATCH == 0;
    }

    @Test
    void aTailCutWithinASectorIsRefusedOrLeavesWholeBatches() {
        for (int from = BATCH; from < 3 * BATCH; from++) {
            final int start = from;
            final TestDisk disk =
                    damaged(bytes -> Arrays.fill(bytes, start, bytes.length, (byte) 0));
            try {
                final long last = recover(disk);
                assertTrue(last == ENTRIES || last == 2 * ENTRIES || last == 3 * ENTRIES);
            } catch (final IOException | StorageException e) {
                assertTrue(e.getMessage().contains("damaged"), e.getMessage());
            }
        }
    }

    @Test
    void aLostSectorOfAnEntryThatMayNotHaveBeenDurableEndsTheLog() throws IOException {
        for (int sector = BATCH / SECTOR + 1; sector <= (3 * BATCH - 1) / SECTOR; sector++) {
            final int from = sector * SECTOR;
            final TestDisk disk =
                    damaged(bytes -> Arrays.fill(bytes, from, from + SECTOR, (byte) 0));
            final long whole = from / BATCH;
            assertEquals(whole * ENTRIES, recover(disk), "sector " + sector);
            assertEquals(whole * BATCH, disk.file(1).keptAside());
        }
    }

    @Test
    void aLostSectorOfADurableEntryIsRefused() {
        for (int sector = 0; sector <= (BATCH - 1) / SECTOR; sector++) {
            final int from = sector * SECTOR;
            assertRefused(damaged(bytes -> Arrays.fill(bytes, from, from + SECTOR, (byte) 0)),
                    from);
        }
    }

    @Test
    void aSegmentThatFollowsALostOneDoesNotBeginTheLog() throws IOException {
        final TestDisk disk = new TestDisk(BATCH);
        final SegmentedLog log =
                disk.open(IDENTITY, Durability.FSYNC, PAYLOAD);
        log.resetTo(100, 1);
        while (disk.numbers().contains(1)) {
            Thread.onSpinWait();                         // a void segment is deleted
        }
        disk.hold();
        for (int batch = 0; batch < 3; batch++) {
            appendBatch(log);
        }
        final TestDisk found = disk.afterKill();
        disk.release();
        log.close();
        final int beginning = found.numbers().get(0);
        Arrays.fill(found.file(beginning).bytes(), (byte) 0);

        final LogRecovery recovery = found.recover(IDENTITY);

        assertEquals(0, recovery.segments().size());
        assertEquals(List.of(), found.numbers());
    }

    @Test
    void aBatchThatWasNeverPublishedIsSetAside() throws IOException {
        final TestDisk disk = damaged(
                bytes -> Arrays.fill(bytes, 2 * BATCH, 2 * BATCH + Integer.BYTES, (byte) 0));
        assertEquals(2 * ENTRIES, recover(disk));
        assertEquals(2 * BATCH, disk.file(1).keptAside());
    }

    @Test
    void garbageInsteadOfALogIsRefused() {
        final Random random = new Random(7);
        for (int i = 0; i < 200; i++) {
            assertRefused(damaged(random::nextBytes), 0);
        }
    }

    @Test
    void aSegmentThatTheDiskCannotReadIsNamed() {
        final TestDisk disk = damaged(bytes -> {});
        disk.file(1).spoil();
        final StorageException refusal =
                assertThrows(StorageException.class, () -> disk.recoverReadOnly(IDENTITY));
        assertTrue(refusal.getMessage().startsWith("1.log cannot be read (Input/output error)"),
                refusal.getMessage());
    }

    @Test
    void segmentsThatAreUnreadableOrMissingCostNothingIfTheSnapshotCoversThem() throws IOException {
        final TestDisk disk = new TestDisk(BATCH);       // one batch in each segment
        try (SegmentedLog log = disk.open(IDENTITY, Durability.FSYNC, PAYLOAD)) {
            for (int batch = 0; batch < 5; batch++) {
                appendBatch(log);
            }
        }
        final TestDisk found = disk.afterKill();
        found.remove(4);
        assertEquals(4 * ENTRIES + 1, scan(found, 4 * ENTRIES).firstIndex());
        assertThrows(StorageException.class, () -> scan(found, 4 * ENTRIES - 1));

        final TestDisk failing = disk.afterKill();
        failing.file(1).spoil();
        failing.file(3).spoil();
        final LogRecovery recovery = scan(failing, 3 * ENTRIES);
        assertEquals(3 * ENTRIES + 1, recovery.firstIndex());
        assertEquals(5 * ENTRIES, recovery.lastIndex());
        assertTrue(recovery.losses().get(0).description().startsWith("3.log cannot be read"));
        assertThrows(StorageException.class, () -> scan(failing, 3 * ENTRIES - 1));
    }

    private static LogRecovery scan(final TestDisk disk, final long snapshotIndex)
            throws IOException {
        return new LogRecovery(disk, IDENTITY, Opening.AS_IT_IS,
                new PreviousRunInfo(false, false, 0, Long.MAX_VALUE, snapshotIndex, 1)).scan();
    }

    @Test
    void anOperatorWhoAcceptsTheLossKeepsReadableEntries() throws IOException {
        final TestDisk disk = damaged(bytes -> bytes[BATCH + 1_000] ^= 1);
        assertRefused(disk, BATCH + 1_000);
        final LogRecovery recovery = new LogRecovery(disk, IDENTITY,
                Opening.DESPITE_LOSS,
                new PreviousRunInfo(false, true, 0, Long.MAX_VALUE, 0, 0)).scan();
        recovery.repairs().clean();
        assertEquals(ENTRIES, recovery.lastIndex());
        assertEquals(BATCH, disk.file(1).keptAside());
        assertEquals(ENTRIES, recover(disk));
    }
}
