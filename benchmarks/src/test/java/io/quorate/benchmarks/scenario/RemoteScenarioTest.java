package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.remote.ExternalFaultInjector;
import io.quorate.results.run.Measure;
import io.quorate.server.NearbyCluster;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster of which nothing is known but a file that names its members. They are threads of this
 * JVM here, so that nobody can strike them; the long run plays one on nodes that are.
 */
@Tag("ci")
@Timeout(180)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class RemoteScenarioTest {
    @SuppressWarnings("InlineFormatString")              // too long to stand in its method
    private static final String HEAD = """
            version = 1
            length = "4s"
            [cluster]
            nodes = %d
            [load]
            rate = 50
            [[step]]
            at = "1s"
            fault = "%s"
            target = "leader"
            for = "1s"
            [expect]
            end = "GREEN"
            elections-max = 0
            """;
    private static final String TRANSFER = """
            version = 1
            length = "5s"
            [cluster]
            nodes = 3
            [load]
            rate = 50
            [[step]]
            at = "1s"
            fault = "transfer"
            target = "leader"
            [expect]
            end = "GREEN"
            elections-min = 1
            """;

    private NearbyCluster members;
    private RemoteCluster cluster;

    @TempDir
    Path directory;

    @BeforeEach
    void launch() throws IOException {
        members = new NearbyCluster(directory);
        cluster = members.known();
    }

    @AfterEach
    void close() {
        members.close();
    }

    /** It says that all is done, and does nothing. */
    private ExternalFaultInjector injector() throws IOException {
        final Path script = Files.writeString(directory.resolve("injector"), """
                #!/bin/sh
                while read -r order words; do
                    echo "$order $words" >> %s/told
                    case $order in faults) echo done one-way kill9 ;; *) echo done ;; esac
                done
                """.formatted(directory));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return new ExternalFaultInjector(script.toString());
    }

    private static Scenario scenario(final int nodes, final String fault) {
        return ScenarioFileParser.parse("far", "far", HEAD.formatted(nodes, fault));
    }

    @Test
    @Tag("long")
    void itsLeaderHandsOverWhenAskedAndEachWriteIsReadBack() {
        final Scenario scenario = ScenarioFileParser.parse("asked", "asked", TRANSFER);
        try (ClusterUnderTest target = ScenarioClusterFactory.remote(scenario, cluster, null)) {
            for (int time = 0; time < 2; time++) {
                final ScenarioOutcome outcome = new ScenarioRun(scenario, target).run();
                assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
                assertTrue(outcome.lines().contains("failover"));
                assertFalse(outcome.times().containsKey(Measure.DETECT_NS));
            }
        }
    }

    @Test
    @Tag("long")
    void theInjectorIsToldTheTargetAndAKilledMemberIsAwayUntilTheFaultEnds()
            throws IOException {
        final ScenarioOutcome cutOff = run(scenario(3, "one-way"));
        assertTrue(cutOff.isGood(), String.join("\n", cutOff.lines()));

        final ScenarioOutcome killed = run(scenario(3, "kill9"));

        final String lines = String.join("\n", killed.lines());
        assertTrue(lines.contains("health RED: there is no leader"), lines);
        assertTrue(lines.contains("health GREEN: every member follows member"), lines);
        final List<String> told = Files.readAllLines(directory.resolve("told"));
        assertEquals(6, told.size(), told.toString());
        assertTrue(told.get(1).matches("strike one-way [123] 0"), told.toString());
        assertEquals(told.get(1).replaceFirst("strike", "mend").replaceFirst(" 0$", ""),
                told.get(2));
        assertTrue(told.get(4).matches("strike kill9 [123] 0"), told.toString());
    }

    private ScenarioOutcome run(final Scenario scenario) throws IOException {
        try (ClusterUnderTest target = ScenarioClusterFactory.remote(scenario, cluster,
                injector())) {
            return new ScenarioRun(scenario, target).run();
        }
    }

    @Test
    void whatNobodyCanDoOrIsOfAnotherClusterIsRefusedBeforeAnythingIsStruck() {
        assertEquals("fault pause needs an injector on a remote cluster, but "
                + directory.resolve("injector") + " does not support this fault", refusal(3,
                        "pause", true));
        assertEquals("fault crash needs an injector on a remote cluster, but there is none:"
                + " name one with --injector", refusal(3, "crash", false));
        assertEquals("the scenario needs voters 1 to 5, but " + cluster.file()
                + " lists 1, 2, 3: set nodes and observers in your own scenario file, or choose"
                + " another scenario", refusal(5, "kill9", true));
    }

    private String refusal(final int members, final String fault, final boolean hasInjector) {
        return assertThrows(BadInputException.class, () -> ScenarioClusterFactory
                .remote(scenario(members, fault), cluster, hasInjector ? injector() : null).close())
                .getMessage();
    }
}
