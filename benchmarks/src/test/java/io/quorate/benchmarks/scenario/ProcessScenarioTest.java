package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.FakedWallClock;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import io.quorate.server.cli.BadInputException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same scenarios with processes, killed and stopped by their ids, and cut off by a relay. */
@Tag("ci")
@Timeout(400)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for signals and relays")
class ProcessScenarioTest {
    private static final String SHORT = "1s..2s";
    private static final String LONG = "6s..7s";     // no stall of this machine outlasts it
    private static final String STRUCK = """
            version = 1
            length = "9s"
            [cluster]
            heartbeat = "100ms"
            election-timeout = "%s"
            detector.link = "%s"
            [load]
            rate = 50
            [[step]]
            at = "1s"
            %s
            target = "leader"
            for = "4s"
            [expect]
            elections-min = 1
            """;

    /** Nobody is suspected for a stall of this machine. */
    private static final String PATIENT = """
            [cluster]
            heartbeat = "100ms"
            election-timeout = "%s"
            [load]
            rate = 50""".formatted(LONG);

    @Test
    void aProcessThatIsKilledTakesNoAcknowledgedWriteWithItAndLeavesNoChild() {
        final Set<ProcessHandle> before = children();

        final ScenarioOutcome outcome = assertGood(LONG, "tcp", "fault = \"kill9\"");

        assertTrue(outcome.times().getOrDefault(Measure.STREAM_END_NS, 0L) > 0,
                String.join("\n", outcome.lines()));
        // A word may wait in a socket while the link's end is seen: no order between these two.
        final long lastHeardNs = outcome.addTo(Trial.of("", Map.of(), 0, 0))
                .get(Measure.LAST_HEARD_NS).orElseThrow();
        assertTrue(lastHeardNs < outcome.failoverNs());
        assertNoneBut(before);
    }

    @Test
    @Tag("long")
    void aPausedLeaderFollowsTheNewLeaderWhenItIsResumed() {
        assertGood(SHORT, "none", "fault = \"pause\"");
    }

    @Test
    @Tag("long")
    void aPartitionedLeaderFollowsTheNewLeaderAfterThePartition() {
        assertGood(SHORT, "tcp", "fault = \"partition\"");
    }

    @Test
    @Tag("long")
    void aLeaderWhoseMessagesAreLostIsReplaced() {
        assertGood(SHORT, "none", "fault = \"one-way\"");
    }

    @Test
    @Tag("long")
    void aLeaderThatLosesMostOfItsMessagesIsReplaced() {
        assertGood(SHORT, "none", "fault = \"lossy-link\"\nshare = 0.98");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"kill9", "pause", "partition", "one-way"})
    void aLeaderIsReplacedAndComesBackOverTcp(final String fault) {
        assertTrue(assertGood(overTcp(fault)).failoverNs() > 0);
    }

    /** Only the closed connection can end this failover before the election timeout. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "tcp"})
    void overANetworkAKillIsNoticedNoSoonerThanAnEndAndARefusalTake(final String transport) {
        final ScenarioOutcome outcome = assertGood(ScenarioFileParser.parse("struck", "struck",
                STRUCK.formatted(LONG, "tcp", "fault = \"kill9\"")
                        .replace("[cluster]", "[cluster]\ntransport = \"" + transport + "\""))
                .over(NetworkFiles.find("three-regions")));

        assertTrue(outcome.times().get(Measure.DETECT_NS) >= 105_000_000,
                String.join("\n", outcome.lines()));
    }

    @Test
    void lostPacketsAreRefusedForProcessesOverTcp() {
        final String message = assertThrows(BadInputException.class,
                () -> ScenarioClusterFactory.processes(overTcp("lossy-link"), 1)).getMessage();

        assertTrue(message.contains("only the kernel can drop the packets"), message);
    }

    private static Scenario overTcp(final String fault) {
        return ScenarioFileParser.parse("struck", "struck",
                STRUCK.formatted(SHORT, "tcp", "fault = \"" + fault + "\"")
                        .replace("[cluster]", "[cluster]\ntransport = \"tcp\""));
    }

    private static Set<ProcessHandle> children() {
        return ProcessHandle.current().children().collect(Collectors.toSet());
    }

    /** One that another test began may end meanwhile. */
    private static void assertNoneBut(final Set<ProcessHandle> before) {
        final Set<ProcessHandle> added = children();
        added.removeAll(before);
        assertEquals(Set.of(), added);
    }

    private static ScenarioOutcome assertGood(final String timeouts, final String link,
            final String fault) {
        final ScenarioOutcome outcome = assertGood(ScenarioFileParser.parse("struck", "struck",
                STRUCK.formatted(timeouts, link, fault)));
        assertTrue(outcome.failoverNs() > 0);
        return outcome;
    }

    private static ScenarioOutcome assertGood(final Scenario scenario) {
        try (ClusterUnderTest target = ScenarioClusterFactory.processes(scenario, 1)) {
            final ScenarioOutcome outcome = new ScenarioRun(scenario, target).run();

            assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
            return outcome;
        }
    }

    /** They wait so long before they miss a leader that only an order can have it succeeded. */
    @Test
    @Tag("long")
    void aLeaderHandsOverWhenAskedAfterAStandbyHasBeenSlow() {
        final Scenario scenario = ScenarioFileParser.parse("asked", "asked", """
                version = 1
                length = "9s"
                %s
                [[step]]
                at = "500ms"
                fault = "slow-node"
                by = "90ms"
                target = "standby"
                for = "1500ms"
                [[step]]
                at = "2500ms"
                fault = "transfer"
                target = "leader"
                [expect]
                elections-min = 1
                """.formatted(PATIENT));

        assertGood(scenario);
    }

    /** No JVM begins to follow a leader within a tenth of a second. */
    @Test
    @Tag("long")
    void theLoadGoesOnUntilAMemberThatWasStartedAgainIsBack() {
        assertGood(ScenarioFileParser.parse("late", "late", """
                version = 1
                length = "2s"
                %s
                [[step]]
                at = "500ms"
                fault = "kill9"
                target = "standby"
                [[step]]
                at = "1900ms"
                mend = "standby"
                [expect]
                end = "GREEN"
                worst = "YELLOW"
                """.formatted(PATIENT)));
    }

    /** By more than a driver and its clients wait for each other's word. */
    @Test
    @Tag("long")
    void aWallClockThatIsSetByMinutesEndsNoProcess() {
        assumeTrue(FakedWallClock.library() != null, "libfaketime is not there");
        assertGood(ScenarioFileParser.parse("set", "set", """
                version = 1
                length = "4s"
                %s
                [[step]]
                at = "500ms"
                fault = "clock-step"
                by = "300s"
                target = "standby"
                [expect]
                end = "GREEN"
                elections-max = 0
                """.formatted(PATIENT)));
    }

    /** Who interrupts a run ends its members while one of them may be about to be started again. */
    @Test
    void nothingIsStartedAgainOnceTheMembersWereEnded() {
        final Set<ProcessHandle> before = children();
        final ClusterUnderTest target =
                ScenarioClusterFactory.processes(ScenarioFileParser.parse("struck",
                        "struck", STRUCK.formatted(SHORT, "none", "fault = \"kill9\"")), 1);
        target.close();

        target.mend(1, Fault.KILL9);

        assertNoneBut(before);
    }

    @Test
    void whatCannotBeDoneToAProcessIsRefusedBeforeAnyIsStarted() {
        final Set<ProcessHandle> before = children();
        final Scenario scenario = ScenarioFileParser.parse("stall", "stall",
                STRUCK.formatted(SHORT, "none", "fault = \"disk-stall\""));

        final String message = assertThrows(BadInputException.class,
                () -> ScenarioClusterFactory.processes(scenario, 1)).getMessage();

        assertTrue(message.startsWith("fault disk-stall cannot be injected into a process"),
                message);
        assertNoneBut(before);
    }
}
