package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.Quorate;
import io.quorate.node.Caller;
import io.quorate.node.LocalCluster;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemberLogTest {
    private final LogLines log = LogLines.withLevels(NodeLog.NAME);
    private final List<String> logged = log.lines();

    @AfterEach
    void stopListening() {
        log.close();
    }

    @Test
    void aClusterLogsItsElectionsToTheApplicationsLogger() {
        try (LocalCluster cluster = LocalCluster.launch(3,
                id -> (index, command, offset, length, reply) -> 0)) {
            final int first = Await.found("a leader that all know", () -> agreedLeader(cluster));
            awaitLogged("INFO member " + first + " of cluster \\d+ leads in term \\d+.*");
            cluster.node(first).close();
            awaitLogged("INFO .* in term \\d+; previously, member " + first
                    + " led term \\d+, until .+");
        }
    }

    @Test
    void aHealthyMemberLogsOneLineAtItsStartOneAtItsEndAndNoWarning() {
        final RaftNode node = RaftNode.launch(NodeConfig.builder().cluster(78)
                .member(1, "alpha:9001").bootstrap(true).storage("memory").transport("loopback")
                .build(), (index, command, offset, length, reply) -> 0);
        awaitLogged("INFO member 1 of cluster 78 leads.*");
        node.close();
        node.close();
        awaitLogged("INFO member 1 of cluster 78 is closed in term 1, with entries applied .*");

        final List<String> lines =
                logged.stream().filter(line -> line.contains("cluster 78")).toList();
        assertEquals(3, lines.size(), lines::toString);
        assertEquals("INFO member 1 of cluster 78 has started: Quorate " + Quorate.version()
                + "; storage memory, durability memory; transport loopback, link none;"
                + " members 1 at alpha:9001", lines.get(0));
        assertTrue(Quorate.version().matches("\\d+\\.\\d+\\.\\d+.*"), Quorate.version());
    }

    private static Integer agreedLeader(final LocalCluster cluster) {
        final int leader = cluster.node(1).leaderId();
        return leader != 0 && IntStream.rangeClosed(1, cluster.size())
                .allMatch(id -> cluster.node(id).leaderId() == leader) ? leader : null;
    }

    @Test
    void aFailureIsLoggedIfItsHandlerFailsToo() {
        final NodeConfig config = NodeConfig.builder().cluster(77).member(1, "").bootstrap(true)
                .storage("memory", Durability.MEMORY).transport("loopback").build();
        try (RaftNode node = RaftNode.launch(config, (index, command, offset, length, reply) -> {
            throw new IllegalStateException("a broken state machine");
        }, failure -> {
            throw new IllegalArgumentException("a broken handler");
        }); Caller caller = node.caller()) {
            Await.until("the end of the node", () -> {
                caller.call(new byte[1], Await.TIMEOUT);
                return !node.isRunning();
            });
            awaitLogged("SEVERE member 1 of cluster 77 has stopped");
        }
    }

    private void awaitLogged(final String pattern) {
        Await.until("a message such as " + pattern,
                () -> logged.stream().anyMatch(text -> text.matches(pattern)));
    }
}
