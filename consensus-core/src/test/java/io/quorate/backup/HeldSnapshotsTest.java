package io.quorate.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.Clocks;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a member holds for clients that may have died in the middle of a back-up. */
@Timeout(120)
class HeldSnapshotsTest {
    private final AtomicLong skippedNs = new AtomicLong();

    @TempDir
    private Path home;

    private BackupClusters clusters;
    private QuorateClient client;

    @BeforeEach
    void launch() {
        clusters = new BackupClusters(home);
        final NodeConfig config = clusters.configs("original", clusters.id, 1, 1).get(0);
        clusters.closedLater(RaftNode.launch(config, new KeyValueStore(), NodeParts.standard()
                .clocks(new Clocks(() -> System.nanoTime() + skippedNs.get(),
                        System::currentTimeMillis)), failure -> {}));
        client = clusters.connect(config);
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    private boolean hasAnswer(final int level, final long number, final long position) {
        return client.calls().backupRequest(level, BackupSnapshotOffer.request(number, position))
                .join()
                .bytes().length > 0;
    }

    private void open(final long number) {
        Await.until("a snapshot", () -> hasAnswer(BackupSnapshotOffer.OPEN, number, 0));
    }

    private boolean isHeld(final long number) {
        return hasAnswer(BackupSnapshotOffer.READ, number, 0);
    }

    @Test
    void aFifthBackupEndsTheOneThatWasUsedLeastRecently() {
        LongStream.rangeClosed(1, 4).forEach(this::open);
        assertTrue(isHeld(1));

        open(5);

        assertEquals(List.of(1L, 3L, 4L, 5L),
                LongStream.rangeClosed(1, 5).filter(this::isHeld).boxed().toList());
    }

    @Test
    void aSnapshotThatNobodyFetchesForAMinuteIsDropped() {
        open(1);

        skippedNs.set(TimeUnit.SECONDS.toNanos(61));
        client.status().join();
        client.status().join();                          // after a whole cycle at the new time

        assertFalse(isHeld(1));
    }

    @Test
    void aPositionOutsideTheSnapshotIsRefusedAndHarmsNothing() {
        open(1);

        for (final long position : new long[] {-1, Long.MAX_VALUE}) {
            assertThrows(CompletionException.class,
                    () -> hasAnswer(BackupSnapshotOffer.READ, 1, position));
        }
        assertTrue(isHeld(1));
    }
}
