package io.quorate.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.AwaitCluster;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.Recovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members lose writes and are recovered; the third returns with a snapshot of those writes. */
@Tag("ci")
class LateMemberTest {
    private final Logger logger = Logger.getLogger(NodeLog.NAME);

    @TempDir
    Path home;
    private BackupClusters clusters;

    @BeforeEach
    void begin() {
        clusters = new BackupClusters(home);
    }

    @AfterEach
    void close() {
        clusters.close();
        logger.setFilter(null);
    }

    private static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private Path earlier(final NodeConfig member) {
        return home.resolve("earlier-" + member.memberId());
    }

    @Test
    void itStopsAndRefusesItsDirectoryUntilItIsMadeTheSurvivor() throws IOException {
        final List<NodeConfig> all = clusters.configs("member", clusters.id, 1, 1, 2, 3);
        final List<NodeConfig> majority = all.subList(0, 2);
        final NodeConfig late = all.get(2);
        clusters.launch(all).submit(KeyValue.put("owner", "nobody")).join();
        AwaitCluster.identity(clusters.nodes);
        clusters.close();
        for (final NodeConfig member : majority) {
            copy(member.disk().directory(), earlier(member));
        }
        commitIntoSnapshotOfTheThird(clusters.launch(all));
        clusters.close();
        for (final NodeConfig member : majority) {
            IoUtil.delete(member.disk().directory().toFile(), false);
            Files.move(earlier(member), member.disk().directory());
            Recovery.acceptLoss(member);
        }
        clusters.launch(majority).submit(KeyValue.put("owner", "bob")).join();

        final RaftNode node = clusters.launch(late, new KeyValueStore());
        final String failure = Await.found("its end", node::failure).getMessage();
        clusters.close();

        assertTrue(failure.contains("began a new history without them"), failure);
        final String refusal = assertThrows(ConfigException.class,
                () -> clusters.launch(late, new KeyValueStore())).getMessage();
        assertTrue(refusal.contains("that its cluster discarded"), refusal);
        Recovery.force(late, Set.of(3));
        assertEquals("alice", BackupClusters.get(clusters.launch(List.of(late)), "owner"));
    }

    @Test
    void oneThatWasRecoveredTooNamesTheEntriesThatItDrops() {
        final List<NodeConfig> all = clusters.configs("member", clusters.id, 1, 1, 2, 3);
        final QuorateClient client = clusters.launch(all);
        awaitApplied(clusters.nodes.get(0), BackupClusters.fill(client, 1));
        AwaitCluster.identity(clusters.nodes);
        clusters.nodes.get(0).close();
        awaitApplied(clusters.nodes.get(2), BackupClusters.fill(client, 30));
        clusters.close();
        final long last = Recovery.inspect(all.get(2)).lastIndex();
        Recovery.force(all.get(0), Set.of(1, 2, 3));
        Recovery.force(all.get(2), Set.of(1, 2, 3));
        clusters.launch(all.subList(0, 2)).submit(KeyValue.put("owner", "bob")).join();
        final List<String> lines = new CopyOnWriteArrayList<>();
        logger.setFilter(line -> lines.add(line.getMessage()));

        clusters.launch(all.get(2), new KeyValueStore());

        Await.until("the warning", () -> lines.stream().anyMatch(line -> line.matches(
                "member 3 .* has dropped its entries \\d+ to " + last + ", .*")));
    }

    private static void awaitApplied(final RaftNode node, final long index) {
        Await.until("the write", () -> node.counters().get(NodeCounter.APPLIED_INDEX) >= index);
    }

    private void commitIntoSnapshotOfTheThird(final QuorateClient client) {
        BackupClusters.fill(client, 20);
        final long index = client.submit(KeyValue.put("owner", "alice")).join().index();
        final RaftNode third = clusters.nodes.get(2);
        awaitApplied(third, index);
        third.takeSnapshot();
        Await.until("a snapshot", () -> third.counters().get(NodeCounter.SNAPSHOT_INDEX) >= index);
    }
}
