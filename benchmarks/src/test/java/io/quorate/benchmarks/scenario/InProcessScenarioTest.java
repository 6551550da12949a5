package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same scenarios with members of this JVM, in real time. */
@Tag("ci")
@Timeout(240)
class InProcessScenarioTest {
    /** How late anybody was served is measured in virtual time: here the host may stand still. */
    @Test
    void overloadTripsABreakerAndDeposesNobody() {
        final Scenario scenario = ScenarioFileParser.parse("overload", "overload", """
                version = 1
                length = "4s"
                [cluster]
                durability = "fsync"
                election-timeout = "6s..7s"
                breaker.in-flight = "4KiB"
                max-command = "1KiB"
                [load]
                rate = 50
                [[step]]
                at = "1s"
                rate = 30000
                [[step]]
                at = "1500ms"
                rate = 50
                [expect]
                elections-max = 0
                refused-by = "in-flight"
                """);
        try (ClusterUnderTest target = ScenarioClusterFactory.inProcess(scenario, 1)) {
            final ScenarioOutcome outcome = new ScenarioRun(scenario, target).run();

            assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
        }
    }

    /** Everybody follows and has applied the same in the end; when the load ends, need not yet. */
    @Tag("long")
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "partition", "one-way", "disk-stall", "slow-node",
        "clock-step", "transfer", "lossy-link"})
    void noFaultOfALeaderCostsAnAcknowledgedWrite(final String fault) {
        assertGood("loopback", fault);
    }

    @Tag("long")
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "partition", "one-way", "disk-stall", "slow-node",
        "clock-step", "transfer", "lossy-link"})
    void noFaultOfALeaderCostsAnAcknowledgedWriteOverTcp(final String fault) {
        assertGood("tcp", fault);
    }

    private static void assertGood(final String transport, final String fault) {
        final Scenario scenario = ScenarioFileParser.parse(fault, fault, """
                version = 1
                length = "6s"
                [cluster]
                transport = "%s"
                storage = "mapped"
                segment = "1MiB"
                [load]
                rate = 100
                [[step]]
                at = "1s"
                fault = "%s"
                target = "leader"
                for = "2500ms"
                """.formatted(transport, fault));

        try (ClusterUnderTest target = ScenarioClusterFactory.inProcess(scenario, 1)) {
            final ScenarioOutcome outcome = new ScenarioRun(scenario, target).run();

            assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
            final Trial trial = outcome.addTo(Trial.of("", Map.of(), 0, 0));
            assertTrue(!fault.equals("crash") || trial.get(Measure.LAST_HEARD_NS).isPresent(),
                    "who succeeds the dead has heard it");
        }
    }
}
