package io.quorate.storage.mapped;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.port.Durability;
import io.quorate.storage.segment.Batch;
import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A segment that is written through its channel and read through its mapping. */
class ChannelWriteSegmentTest {
    private static final int BYTES = 8 << 20;
    private static final int PAGE = 4 << 10;
    /** About the length of a batch with one command of 1 KiB. */
    private static final int KIB_BATCH = 1_144;
    /** What an earlier segment has left in the file. */
    private static final byte OLD = 0x55;
    private static final Path COUNTS = Path.of("/proc/thread-self/io");

    @TempDir
    private Path directory;

    private MappedSegmentDirectory segments;
    private OpenSegment segment;

    @BeforeEach
    void make() throws IOException {
        segments = new MappedSegmentDirectory(directory, BYTES, Durability.FSYNC);
        segment = segments.create(1);
    }

    @AfterEach
    void close() throws IOException {
        segment.close();
        segments.close();
    }

    private int publish(final int length, final int value) throws IOException {
        final int at = stage(length, value);
        segment.force();
        return at;
    }

    /** Publishes a batch of that length, full of that value, and returns its position. */
    private int stage(final int length, final int value) {
        final int at = segment.begin(length);
        segment.batch().setMemory(0, length, (byte) value);
        segment.publish(length);
        return at;
    }

    private void requirePublished(final int at, final int length, final int value) {
        final UnsafeBuffer memory = segment.memory();
        assertEquals(length, memory.getInt(at + Batch.LENGTH, ByteOrder.LITTLE_ENDIAN));
        requireBytes(at + Integer.BYTES, at + length, value);
    }

    private void requireBytes(final int from, final int to, final int value) {
        final UnsafeBuffer memory = segment.memory();
        for (int i = from; i < to; i++) {
            if (memory.getByte(i) != value) {
                assertEquals(value, memory.getByte(i), "byte " + i);
            }
        }
    }

    @Test
    void aBatchIsReadFromMemoryUntilTheSyncWritesIt() throws IOException {
        final int first = stage(64, 1);
        final int second = stage(128, 2);

        assertEquals(0, segment.memory().getLong(first));
        assertEquals(2, segment.memoryAt(second).getByte(second + 127));
        segment.force();

        assertSame(segment.memory(), segment.memoryAt(second));
        requirePublished(first, 64, 1);
        requirePublished(second, 128, 2);
        assertEquals(0, segment.memory().getLong(second + 128));
        assertEquals(BYTES - 64 - 128, segment.room());
    }

    @Test
    void aBatchMayBeAsLongAsTheSegment() throws IOException {
        publish(64, 1);
        final int rest = segment.room();
        assertEquals(64, publish(rest, 2));
        requirePublished(64, rest, 2);
        assertEquals(0, segment.room());
    }

    @Test
    void aBatchNeverReachesBeyondTheSegment() throws IOException {
        publish(BYTES - 256, 1);
        segment.begin(64);
        assertEquals(256, segment.batch().capacity());
    }

    @Test
    void aBatchThatEntersAPageWritesAllOfThatPageAndNoMore() throws IOException {
        segment.memory().setMemory(0, 4 * PAGE, OLD);
        publish(PAGE - 64, 1);
        publish(128, 2);
        requireBytes(PAGE + 64, 2 * PAGE, 0);
        requireBytes(2 * PAGE, 4 * PAGE, OLD);

        publish(PAGE - 64, 3);                           // only the next length enters the page
        requireBytes(2 * PAGE, 3 * PAGE, 0);
        requireBytes(3 * PAGE, 4 * PAGE, OLD);
        requirePublished(0, PAGE - 64, 1);
        requirePublished(PAGE - 64, 128, 2);
        requirePublished(PAGE + 64, PAGE - 64, 3);
    }

    @Test
    void aBatchWithinAPageWritesOnlyItselfAndTheNextLength() throws IOException {
        segment.memory().setMemory(0, PAGE, OLD);
        publish(64, 1);
        requireBytes(64, 64 + Integer.BYTES, 0);
        requireBytes(64 + Integer.BYTES, PAGE, OLD);
    }

    @Test
    @Tag("ci")
    void aFileThatHasLeftThePageCacheIsNotReadInOrderToBeWritten() throws Exception {
        assumeTrue(Files.isReadable(COUNTS), "the kernel does not count a thread's reads");
        publish(KIB_BATCH, 1);
        segment.force();
        final Process drop = new ProcessBuilder("dd", "if=" + segment.file(), "iflag=nocache",
                "count=0").start();
        assumeTrue(drop.waitFor() == 0, "dd cannot drop a file from the page cache");

        final long before = bytesRead();
        while (segment.room() >= KIB_BATCH) {
            stage(KIB_BATCH, 2);
        }
        segment.force();
        // Only the first page is read, but the count also has the JVM's own files.
        final long read = bytesRead() - before;
        assertTrue(read < BYTES / 8, read + " bytes were read to write " + BYTES);
    }

    private static long bytesRead() throws IOException {
        return Files.readAllLines(COUNTS).stream().filter(line -> line.startsWith("read_bytes"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }

    @Test
    void batchesOfAnyLengthAreReadAlikeBeforeAndAfterTheyAreWritten() throws IOException {
        final SplittableRandom random = new SplittableRandom(1);
        final List<int[]> unwritten = new ArrayList<>();
        while (segment.room() > 2 * StagedBatches.PIECE_BYTES) {
            final int length = 8 * random.nextInt(7, 1 << random.nextInt(4, 17));
            final int value = random.nextInt(1, 100);
            unwritten.add(new int[] {stage(length, value), length, value});
            for (final int[] batch : unwritten) {
                assertEquals(batch[2], segment.memoryAt(batch[0]).getByte(batch[0] + batch[1] - 1));
            }
            if (random.nextInt(8) == 0) {
                segment.force();
                unwritten.forEach(batch -> requirePublished(batch[0], batch[1], batch[2]));
                unwritten.clear();
            }
        }
    }

    @Test
    void aBacklogEndsWithTheNextSyncAlsoIfItsSegmentsAreDeleted() throws IOException {
        for (int number = 2; !segment.isBacklogged(); number++) {
            stage(segment.room(), 1);
            segment.delete();
            segment = segments.create(number);
        }

        requirePublished(publish(64, 2), 64, 2);

        assertFalse(segment.isBacklogged());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void aWriteErrorIsThrownByTheSync() throws IOException {
        stage(64, 1);
        Files.delete(segment.file());
        Thread.currentThread().interrupt();              // so it has to be opened again

        assertThrows(NoSuchFileException.class, segment::force);
        assertTrue(Thread.interrupted());
    }
}
