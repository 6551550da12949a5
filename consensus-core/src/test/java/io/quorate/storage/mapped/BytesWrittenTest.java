package io.quorate.storage.mapped;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Await;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts what the kernel writes to the disk for a log of 1 KiB entries that has gone round. */
@Timeout(120)
class BytesWrittenTest {
    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final int SEGMENT_BYTES = 4 << 20;
    private static final int PAYLOAD = 1 << 10;
    private static final int ENTRIES_IN_BATCH = 64;
    private static final int ENTRIES_IN_ROUND = 3 * SEGMENT_BYTES / PAYLOAD;
    private static final int ROUNDS = 4;

    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[PAYLOAD]);

    @TempDir
    private Path directory;

    @Test
    void aByteOfTheLogCostsTheDiskLittleMoreThanOne() throws IOException {
        assumeTrue(Files.isReadable(COUNTS), "the kernel does not count a process's writes");
        try (Storage storage = new MappedStorageFactory().open(new Settings(directory, 1, 1,
                Durability.FSYNC, true, SEGMENT_BYTES, PAYLOAD))) {
            Await.until("the upgrade", () -> storage.votes().markUpgraded(5));
            goRound(storage.log(), 2);

            final long before = writtenBytes();
            goRound(storage.log(), ROUNDS);
            final double ratio =
                    (writtenBytes() - before) / ((double) ROUNDS * ENTRIES_IN_ROUND * PAYLOAD);

            assumeTrue(ratio > 0, "the directory is in memory");
            assertTrue(ratio <= 1.3, ratio + " bytes for a byte");
        }
    }

    private void goRound(final LogStorage log, final int rounds) {
        for (int entry = 1; entry <= rounds * ENTRIES_IN_ROUND; entry++) {
            log.append(1, EntryType.COMMAND, payload, 0, PAYLOAD);
            if (entry % ENTRIES_IN_BATCH == 0) {
                log.endBatch();
                Await.until("a sync", () -> log.durableIndex() == log.lastIndex());
            }
            if (entry % ENTRIES_IN_ROUND == 0) {
                log.purgeTo(log.lastIndex());
            }
        }
    }

    /** Counts a page whenever this process makes it dirty, so again after each sync. */
    private static long writtenBytes() throws IOException {
        return Files.readAllLines(COUNTS).stream().filter(line -> line.startsWith("write_bytes"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }
}
