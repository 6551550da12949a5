package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.jmx.JmxMetrics;
import io.quorate.raft.Role;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A member that has stopped is red, leads nobody and knows no leader, wherever one looks. */
class StoppedMemberTest {
    private final CompletableFuture<ClusterHealth> seenByHandler = new CompletableFuture<>();
    @RegisterExtension
    private final CountersReaders readers = new CountersReaders();

    @TempDir
    private Path directory;
    private RaftNode node;
    private JmxMetrics jmx;

    @BeforeEach
    void launchALeader() {
        final NodeConfig config = ClusterConfig
                .of(ThreadLocalRandom.current().nextLong(1, 1L << 42), "").observer(2, "")
                .transport("loopback").storage("memory").node(1).directory(directory)
                .bootstrap(true).build();
        node = RaftNode.launch(config, (index, command, offset, length, reply) -> {
            throw new IllegalStateException("a bug");
        }, failure -> seenByHandler.complete(node.clusterHealth()));
        jmx = JmxMetrics.register(node);
        Await.until("the founding", () -> node.role() == Role.LEADER
                || node.foundWithout(2).handle((founded, refusal) -> refusal == null).join());
        Await.until("a leader that measures its observer",
                () -> metric("follower.lag") >= 0 && node.clusterHealth() == ClusterHealth.GREEN);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(jmx, node);
    }

    @Test
    void aLeaderThatHasFailedIsRedBeforeItsHandlerRuns() throws Exception {
        node.caller().call(new byte[1], Await.TIMEOUT);

        assertEquals(ClusterHealth.RED, seenByHandler.get(1, TimeUnit.MINUTES));
        assertLooksStopped();
    }

    @Test
    void aLeaderThatWasClosedIsRedInItsCountersFileToo() throws JMException {
        node.close();

        assertLooksStopped();
        final Map<String, Long> file = new HashMap<>();
        readers.read(directory).forEach((value, id, label) -> file.put(label, value));
        assertEquals(0, file.get(NodeCounter.ROLE.label()));
        assertEquals(0, file.get(NodeCounter.LEADER.label()));
        assertEquals(2, file.get(NodeCounter.CLUSTER.label()));
    }

    private void assertLooksStopped() throws JMException {
        assertEquals(Role.FOLLOWER, node.role());
        assertEquals(0, node.leaderId());
        assertEquals(ClusterHealth.RED, node.clusterHealth());
        assertEquals("stopped; it was a " + Role.LEADER, node.explain().node());
        Map.of("running", 0.0, "leading", 0.0, "leader", 0.0, "cluster.health", 2.0,
                "member.health", Double.NaN, "follower.lag", Double.NaN)
                .forEach((name, value) -> assertEquals(value, metric(name), name));
        assertEquals(2.0, ManagementFactory.getPlatformMBeanServer().getAttribute(jmx.name(),
                "ClusterHealth"));
    }

    private double metric(final String name) {
        return node.metrics().list().stream().filter(each -> each.name().equals("quorate." + name))
                .findFirst().orElseThrow().value();
    }
}
