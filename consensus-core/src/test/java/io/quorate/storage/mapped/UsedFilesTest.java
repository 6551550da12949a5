package io.quorate.storage.mapped;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.port.Durability;
import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes the files of deleted segments again, as they are. */
class UsedFilesTest {
    private static final int BYTES = 64 << 10;
    private static final int PAGE = 4 << 10;
    private static final int OLD = 0x0707_0707;

    @TempDir
    private Path directory;

    private long freeBytes = Long.MAX_VALUE;

    private MappedSegmentDirectory segments(final Durability durability) {
        return new MappedSegmentDirectory(directory, BYTES, durability, () -> freeBytes);
    }

    /** Fills so many segments with old bytes, and deletes them. */
    private static void useAndDelete(final MappedSegmentDirectory segments, final int count)
            throws IOException {
        final List<OpenSegment> used = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            used.add(segments.reuse(number));
        }
        for (final OpenSegment segment : used) {
            segment.memory().setMemory(0, BYTES, (byte) OLD);
            segment.delete();
        }
    }

    private long files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = {"FSYNC", "PAGE_CACHE"})
    void theLengthOfTheNextBatchIsAlwaysZeroAndTheRestStays(final Durability durability)
            throws IOException {
        try (MappedSegmentDirectory segments = segments(durability)) {
            useAndDelete(segments, 1);
            try (OpenSegment segment = segments.reuse(2)) {
                int next = 0;
                for (final int length : new int[] {64, PAGE - 64, BYTES - PAGE}) {
                    assertEquals(0, segment.memory().getInt(next));
                    // A write that enters a page fills it with zeros; a store does not.
                    final boolean isFilled = next == PAGE && !segment.isStoredTo();
                    assertEquals(isFilled ? 0 : OLD, segment.memory().getInt(next + Integer.BYTES));
                    assertEquals(OLD, segment.memory().getInt(next + PAGE));
                    segment.begin(length);
                    segment.batch().setMemory(Integer.BYTES, length - Integer.BYTES, (byte) 1);
                    segment.publish(length);
                    segment.force();
                    next += length;
                }
                assertEquals(BYTES, Files.size(segment.file()));
            }
        }
    }

    @Test
    void aFileThatCannotGetItsNameHasItsZeroAlreadyAndServesLater() throws IOException {
        try (MappedSegmentDirectory segments = segments(Durability.FSYNC)) {
            useAndDelete(segments, 1);
            Files.createDirectory(segments.fileOf(2));

            assertThrows(IOException.class, () -> segments.reuse(2));

            assertEquals(0, ByteBuffer.wrap(Files.readAllBytes(directory.resolve("spare.new")))
                    .getInt());
            try (OpenSegment segment = segments.reuse(3)) {
                assertEquals(OLD, segment.memory().getInt(8));
            }
        }
    }

    @Test
    void sixFilesAreKeptUntilTheLogIsClosed() throws IOException {
        try (MappedSegmentDirectory segments = segments(Durability.PAGE_CACHE)) {
            useAndDelete(segments, 8);
            assertEquals(6, files());
        }
        assertEquals(0, files());
    }

    @Test
    void aDiskThatIsShortOfSpaceGetsAllFilesButOneBack() throws IOException {
        try (MappedSegmentDirectory segments = segments(Durability.PAGE_CACHE)) {
            useAndDelete(segments, 6);
            freeBytes = 15L * BYTES;
            segments.reuse(7).delete();
            assertEquals(1, files());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "deletes a mapped file")
    void filesThatAKilledRunHasKeptAreDeletedAndNeverUsed() throws IOException {
        useAndDelete(segments(Durability.PAGE_CACHE), 6);

        try (MappedSegmentDirectory segments = segments(Durability.PAGE_CACHE);
                OpenSegment segment = segments.reuse(7)) {
            assertEquals(new UnsafeBuffer(new byte[BYTES]), segment.memory());
            assertEquals(1, files());
        }
    }
}
