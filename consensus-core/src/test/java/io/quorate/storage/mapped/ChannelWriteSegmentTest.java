package io.quorate.storage.mapped;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.port.Durability;
import io.quorate.storage.segment.Batch;
import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** Publishes a batch of that length, full of that value, and returns its position. */
    private int publish(final int length, final int value) {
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
    void aBatchIsInItsMemoryOnceItIsPublished() {
        final int first = publish(64, 1);
        assertEquals(0, segment.memory().getLong(64));
        final int second = segment.begin(128);
        segment.batch().setMemory(0, 128, (byte) 2);
        assertEquals(0, segment.memory().getLong(second), "nobody looks there before");
        segment.publish(128);
        requirePublished(first, 64, 1);
        requirePublished(second, 128, 2);
        assertEquals(0, segment.memory().getLong(second + 128));
        assertEquals(BYTES - 64 - 128, segment.room());
    }

    @Test
    void aBatchMayBeAsLongAsTheSegment() {
        publish(64, 1);
        final int rest = segment.room();
        assertEquals(64, publish(rest, 2));
        requirePublished(64, rest, 2);
        assertEquals(0, segment.room());
    }

    @Test
    void aBatchNeverReachesBeyondTheSegment() {
        publish(BYTES - 256, 1);
        segment.begin(64);
        assertEquals(256, segment.batch().capacity());
    }

    @Test
    void aBatchThatEntersAPageWritesAllOfThatPageAndNoMore() {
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
    void aBatchWithinAPageWritesOnlyItselfAndTheNextLength() {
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
            publish(KIB_BATCH, 2);
        }
        // Only the first page is read, but the count also has the JVM's own files.
        final long read = bytesRead() - before;
        assertTrue(read < BYTES / 8, read + " bytes were read to write " + BYTES);
    }

    private static long bytesRead() throws IOException {
        return Files.readAllLines(COUNTS).stream().filter(line -> line.startsWith("read_bytes"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }

    @Test
    void aThreadThatIsInterruptedPublishesAllTheSameAndStaysInterrupted() throws IOException {
        Thread.currentThread().interrupt();
        final int first = publish(4096, 1);
        final int second = publish(64, 2);
        assertTrue(Thread.interrupted());
        segment.force();
        requirePublished(first, 4096, 1);
        requirePublished(second, 64, 2);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void aWriteErrorIsThrown() throws IOException {
        publish(64, 1);
        Files.delete(segment.file());
        Thread.currentThread().interrupt();              // so it has to be opened again
        assertThrows(UncheckedIOException.class, () -> publish(64, 2));
        assertTrue(Thread.interrupted());
    }
}
