package io.quorate.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running member's snapshot file is damaged before a follower or a backup needs it. */
@Timeout(180)
class DamagedSnapshotTest {
    private static final int KEYS = 60;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger(NodeLog.NAME);

    @TempDir
    private Path home;
    private BackupClusters clusters;

    @BeforeEach
    void begin() {
        clusters = new BackupClusters(home);
        logger.setFilter(line -> lines.add(line.getMessage()));
    }

    @AfterEach
    void close() {
        clusters.close();
        logger.setFilter(null);
    }

    /** Lets a member take a snapshot of that entry or a later one, and damages the file. */
    private static Path damageSnapshot(final RaftNode node, final NodeConfig config,
            final long index, final boolean isCutShort) throws IOException {
        Await.until("the applied entry",
                () -> node.counters().get(NodeCounter.APPLIED_INDEX) >= index);
        node.takeSnapshot();
        Await.until("a snapshot", () -> node.counters().get(NodeCounter.SNAPSHOT_INDEX) >= index);
        try (Stream<Path> files = Files.list(config.disk().directory().resolve("snapshots"))) {
            final Path file = files.filter(each -> each.toString().endsWith(".snapshot"))
                    .max(Comparator.naturalOrder()).orElseThrow();
            try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                if (isCutShort) {
                    bytes.setLength(bytes.length() / 2);
                } else {
                    bytes.seek(bytes.length() / 2);
                    bytes.write('Y');
                }
            }
            return file;
        }
    }

    private void awaitLine(final String words) {
        Await.until("a line with \"" + words + "\"",
                () -> lines.stream().anyMatch(line -> line.contains(words)));
    }

    @Test
    void theLeaderTakesANewSnapshotForAFollowerAndBothSayWhy() throws IOException {
        clusters.settings.putAll(Map.of("snapshot.keep", "0", "priority.3", "0"));
        final List<NodeConfig> configs = clusters.configs("member", clusters.id, 1, 1, 2, 3);
        final QuorateClient client = clusters.launch(configs);
        final long first = BackupClusters.fill(client, 1);
        final RaftNode stopped = clusters.nodes.get(2);
        Await.until("an entry", () -> stopped.counters().get(NodeCounter.APPLIED_INDEX) >= first);
        stopped.close();
        final long last = BackupClusters.fill(client, KEYS);
        for (int i = 0; i < 2; i++) {
            final RaftNode node = clusters.nodes.get(i);
            damageSnapshot(node, configs.get(i), last, false);
            Await.until("a purge", () -> node.counters().get(NodeCounter.FIRST_INDEX) > first + 9);
        }

        final RaftNode back = clusters.launch(configs.get(2), new KeyValueStore());

        Await.until("its state", () -> back.counters().get(NodeCounter.APPLIED_INDEX) >= last);
        awaitLine("has found damage in the snapshot " + home);
        awaitLine("was damaged before it was sent");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupGetsANewSnapshotOfTheSameEntry(final boolean isCutShort) throws IOException {
        final List<NodeConfig> configs = clusters.configs("member", clusters.id, 1, 1);
        final QuorateClient client = clusters.launch(configs);
        Await.until("the last entry of the founding, which would outdate the snapshot",
                () -> client.members().join().configuration().isClusterIdentityCommitted());
        final long last = BackupClusters.fill(client, KEYS);
        final RaftNode node = clusters.leader();
        final Path file = damageSnapshot(node, configs.get(0), last, isCutShort);
        final Backup backup = Backup.at(home.resolve("backup"));

        backup.save(client);

        backup.check();
        assertEquals(1, node.counters().get(NodeCounter.DAMAGE_IN_SNAPSHOTS));
        assertTrue(node.explain().toString().contains(file.toString()));
        clusters.close();
        assertEquals(BackupClusters.value(7), BackupClusters.get(clusters.launch(configs), 7));
    }
}
