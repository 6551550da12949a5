package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.ShardRoutingClient;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.server.cli.BadInputException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios of clusters with shards, in virtual time. */
@Tag("ci")
class ShardScenarioTest {
    private static final String TWO_SHARDS = """
            version = 1
            length = "2s"
            [cluster]
            shards = 2
            """;

    @Test
    void theShardsOfALostMemberAreLedByOthersUntilItIsBack() {
        final Scenario scenario = ScenarioFinder.of("data-node-lost");
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 2)) {
            final ScenarioOutcome outcome = new ScenarioRun(scenario, target).run();

            final String all = String.join("\n", outcome.lines());
            assertTrue(outcome.isGood(), all);
            assertTrue(outcome.failoverNs() > 0, all);
            assertEquals(8, outcome.elections(), all);           // 4 away and 4 back
            assertTrue(all.contains("load ends; member 1 leads 4, member 2 leads 4, member 3 leads"
                    + " 4 of 12 shards"), all);
        }
    }

    @Test
    void aKeyThatAnotherShardAnswersIsReported() {
        final Scenario scenario = ScenarioFileParser.parse("two", "two", TWO_SHARDS);
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            final ScenarioOutcome outcome = new ScenarioRun(scenario, withOneGroup(target)).run();

            final String all = String.join("\n", outcome.lines());
            assertFalse(outcome.isGood(), all);
            assertTrue(all.matches("(?s).*FAILED  key \\S+ of shard [01] was answered by shard"
                    + " [01].*"), all);
        }
    }

    /** The same cluster for a client that sends the requests of both shards to the first. */
    private static ClusterUnderTest withOneGroup(final ClusterUnderTest target) {
        return (ClusterUnderTest) Proxy.newProxyInstance(ClusterUnderTest.class.getClassLoader(),
                new Class<?>[] {ClusterUnderTest.class}, (proxy, method, args) -> {
                    if (method.getName().equals("clients")) {
                        @SuppressWarnings("unchecked")
                        final UnaryOperator<ClientBuilder> settings =
                                (UnaryOperator<ClientBuilder>) args[0];
                        final QuorateClient first =
                                target.connect(settings.apply(target.client()));
                        return ShardRoutingClient.inline(List.of(first, first));
                    }
                    try {
                        return method.invoke(target, args);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void shardsNeedProcessesOrVirtualTime() {
        final Scenario scenario = ScenarioFileParser.parse("two", "two", TWO_SHARDS);

        final String message = assertThrows(BadInputException.class,
                () -> ScenarioClusterFactory.inProcess(scenario, 1)).getMessage();

        assertTrue(message.contains("--processes or --sim"), message);
    }
}
