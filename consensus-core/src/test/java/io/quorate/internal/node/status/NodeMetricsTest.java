package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.status.MetricsSampler.DurationMetric;
import io.quorate.node.ClusterConfig;
import io.quorate.node.Metric;
import io.quorate.node.RaftNode;
import io.quorate.node.SteadyLeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
    private final List<RaftNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        SteadyLeader.close(nodes);
    }

    /** Launches three members that measure, of which the first leads. */
    private void launch() {
        final ClusterConfig cluster = ClusterConfig
                .of(ThreadLocalRandom.current().nextLong(1, 1L << 42), "", "", "")
                .transport("loopback").storage("memory");
        for (int id = 1; id <= 3; id++) {
            nodes.add(RaftNode.launch(SteadyLeader.configure(cluster.node(id)).build(),
                    (index, command, offset, length, reply) -> 0));
        }
        nodes.forEach(RaftNode::metrics);
        SteadyLeader.elect(nodes);
    }

    private static Metric metric(final RaftNode node, final String name, final int follower) {
        return node.metrics().list().stream().filter(metric -> metric.name().equals(name)
                && (follower == 0 || metric.tags().equals(Map.of("follower", "" + follower))))
                .findFirst().orElseThrow();
    }

    @Test
    void theLeaderTellsTheLagOfEachFollowerAndTheTimesOfItsLog() {
        launch();
        final RaftNode leader = nodes.get(0);
        final RaftNode follower = nodes.get(1);
        final RaftNode stopped = nodes.get(2);
        try (QuorateClient client = QuorateClient.builder(1).connect(Map.of(1, leader))) {
            client.submit(new byte[1]).join();
            stopped.close();
            IntStream.range(0, 20).forEach(i -> client.submit(new byte[1]).join());

            Await.until("the lag of the stopped member",
                    () -> metric(leader, "quorate.follower.lag", 3).value() >= 20);
            Await.until("no lag of the other one",
                    () -> metric(leader, "quorate.follower.lag", 2).value() == 0);
            Await.until("all commands", () -> metric(leader, "quorate.commits", 0).value() == 21);
            assertEquals(metric(leader, "quorate.term", 0).value(),
                    metric(leader, "quorate.elections", 0).value());
            assertTrue(metric(leader, "quorate.commit.time", 0).value() > 0);
            assertTrue(metric(leader, "quorate.sync.time", 0).count() > 0);
            assertTrue(metric(leader, "quorate.apply.time", 0).count() > 0);
            assertEquals(0, metric(stopped, "quorate.running", 0).value());
            Await.until("no lag on a follower",
                    () -> Double.isNaN(metric(follower, "quorate.follower.lag", 1).value()));
        }
    }

    @Test
    void aTimeIsThatOfOneEntryFromItsArrivalAndNotOfOneThatIsTruncated() {
        final DurationMetric time = new DurationMetric();
        time.follow(0, 10, 4);                           // these arrived before it looked
        time.follow(100, 11, 10);
        time.follow(130, 15, 10);
        time.follow(170, 15, 12);
        time.follow(200, 16, 12);
        time.follow(300, 14, 14);
        time.follow(900, 14, 14);

        assertEquals(1, time.count());
        assertEquals(70, time.totalNs());
    }
}
