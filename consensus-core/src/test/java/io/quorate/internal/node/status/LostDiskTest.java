package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member is started again on an empty directory: all that an operator looks at tells of it. */
class LostDiskTest {
    private static final long CLUSTER = 36_006;
    private static final String REMEDY = "run \"members replace 3\"";

    @TempDir
    Path home;

    private final Map<Integer, RaftNode> nodes = new ConcurrentHashMap<>();
    private final LogLines log = LogLines.withLevels(NodeLog.NAME);

    @AfterEach
    void close() {
        log.close();
        nodes.values().forEach(RaftNode::close);
    }

    private void launch(final int id, final String disk) {
        nodes.put(id, RaftNode.launch(NodeConfig.builder().cluster(CLUSTER).self(id).member(1, "")
                .member(2, "").member(3, "").transport("loopback").bootstrap(true)
                .storage("mapped", Durability.PAGE_CACHE).set("segment", "1MiB")
                .directory(home.resolve(disk)).build(), new KeyValueMachine(1 << 10, 256)));
    }

    private void awaitWarning(final String words) {
        Await.until("the warning \"" + words + "\"", () -> log.lines().stream()
                .filter(line -> line.startsWith("WARNING"))
                .anyMatch(line -> line.contains(words) && line.contains(REMEDY)));
    }

    private static boolean namesMember3(final Explanation explanation) {
        return explanation.cluster() == ClusterHealth.YELLOW && explanation.findings().stream()
                .flatMap(finding -> finding.details().stream())
                .anyMatch(detail -> detail.member() == 3 && detail.sentence().contains(REMEDY));
    }

    @Test
    void itsLogTheLeadersLogAndEachExplanationNameItWithTheRemedy() {
        List.of(1, 2, 3).forEach(id -> launch(id, "disk-" + id));
        Await.until("a log that names the storage of member 3", () -> nodes.values().stream()
                .allMatch(node -> node.membership().configuration().member(3).identity() != 0));
        nodes.remove(3).close();
        launch(3, "new-disk");

        awaitWarning("member 3 of cluster " + CLUSTER + " has lost its disk");
        awaitWarning("sees that member 3 has lost its disk");
        for (final RaftNode node : nodes.values()) {
            Await.until("an explanation that names it", () -> namesMember3(node.explain()));
        }
        try (QuorateClient client = QuorateClient.builder(CLUSTER).connect(nodes)) {
            Await.until("the same for a client", () -> namesMember3(client.explain().join()));
            assertTrue(client.members().join().index() > 0);
        }
        assertEquals(0, nodes.get(3).membership().index());
    }
}
