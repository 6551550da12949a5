package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.deployed.MemberProtocol;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.node.NodeCounter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("ci")
class IndependentClientsTest {
    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(1));
        cluster.awaitLeader();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static IndependentClients connect(final int count, final int readPercent) {
        return new IndependentClients(MemberProtocol.of(cluster, count, false), 1_000, readPercent);
    }

    @Test
    void eachRequestThatIsCountedWasExecutedOnce() {
        final long before = cluster.counter(1, NodeCounter.EXECUTED);
        try (IndependentClients clients = connect(20, 0)) {
            clients.complete(1_000);
            clients.verify();

            assertEquals(clients.completed(), clients.latencyNs().getTotalCount());
            cluster.await("the counters show the commands", () ->
                    cluster.counter(1, NodeCounter.EXECUTED) - before >= clients.completed());
            assertEquals(clients.completed(), cluster.counter(1, NodeCounter.EXECUTED) - before);
        }
    }

    @Test
    void aValueThatIsNotReadBackIsASafetyViolation() {
        try (IndependentClients clients = connect(1, 0);
                IndependentClients sameKeys = connect(1, 0)) {
            clients.complete(10);
            sameKeys.complete(10);

            assertThrows(SafetyViolation.class, clients::verify);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aRequestThatWaitsForAClientCountsFromWhenItWasDue() {
        final Thread resumer = new Thread(() -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1_500));
            cluster.member(1).pause(false);
        });
        try (IndependentClients clients = connect(2, 50)) {
            cluster.member(1).pause(true);
            resumer.start();
            final List<Histogram> seconds = clients.offerAt(200, 1);

            assertEquals(200, seconds.get(0).getTotalCount());
            assertTrue(seconds.get(0).getValueAtPercentile(50) > seconds.get(0).getMaxValue() / 4,
                    "not only the two requests that were under way have waited");
        } finally {
            ThreadJoiner.awaitEnd(resumer);
        }
    }
}
