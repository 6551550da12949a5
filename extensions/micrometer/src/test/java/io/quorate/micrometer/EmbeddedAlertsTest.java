package io.quorate.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The series in the tests of the alert rules are those that embedded members export. */
class EmbeddedAlertsTest {
    private static final Path TESTS = Path.of("../../server/deploy/monitoring/alerts.test.yml");
    /** Finds the name, the labels after those of the scrape, and the last value. */
    private static final Pattern SERIES =
            Pattern.compile("'(quorate_\\w+)\\{.*(group=.*)}', values: .*\\b(\\d+)x\\d+'");
    private static final String ONLY_IN_SERVER = "quorate_(build|cycle|disk|store)_.*";

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<RaftNode> nodes = new ArrayList<>();

    @BeforeEach
    void launchMembersOfWhichTheThirdFailsAtItsFirstCommand() {
        for (final int id : List.of(1, 2, 3)) {
            final NodeConfig config = ClusterConfig.of(1, "", "", "").transport("loopback")
                    .storage("memory").node(id).priority(2, 0).priority(3, 0).build();
            nodes.add(RaftNode.launch(config, (index, command, offset, length, reply) -> {
                if (id == 3) {
                    throw new IllegalStateException("a planted failure");
                }
                return 0;
            }, failure -> {}));
            new QuorateMetrics(nodes.get(id - 1)).bindTo(registry);
        }
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    /** The series as Micrometer writes it, with sorted labels. */
    private static String nameOf(final MatchResult series) {
        return Stream.of(series.group(2).split(",")).sorted()
                .collect(Collectors.joining(",", "\n" + series.group(1) + "{", "} "));
    }

    @Test
    void eachTestedSeriesIsExportedUnlessOnlyTheServerHasIt() throws IOException {
        final String page = registry.scrape();
        final List<String> names = SERIES.matcher(Files.readString(TESTS)).results()
                .filter(series -> !series.group(1).matches(ONLY_IN_SERVER))
                .map(EmbeddedAlertsTest::nameOf).toList();

        assertFalse(names.isEmpty());
        assertEquals(List.of(), names.stream().filter(name -> !page.contains(name)).toList());
    }

    @Test
    void aFailedMemberExportsTheTestedValuesEvenAfterItsServiceHasDroppedIt() throws IOException {
        final List<String> samples = Stream.of(Files.readString(TESTS).split("- name: "))
                .filter(test -> test.startsWith("an embedded member has failed"))
                .flatMap(test -> SERIES.matcher(test).results())
                .map(series -> nameOf(series) + series.group(3) + ".0\n").toList();
        try (QuorateClient client = QuorateClient.builder(1).member(1, "").transport("loopback")
                .callTimeout(Await.TIMEOUT).connect()) {
            client.submit(new byte[1]).join();
        }
        Await.until("the failure", () -> nodes.get(2).failure() != null);
        assertFalse(samples.isEmpty());
        Await.until("" + samples, () -> samples.stream().allMatch(registry.scrape()::contains));

        nodes.remove(2).close();
        System.gc();

        Await.until("" + samples, () -> samples.stream().allMatch(registry.scrape()::contains));
    }
}
