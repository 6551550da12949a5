package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.BadInputException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ExperimentCommandTest {
    private static List<JmhStage> stages(final String words) {
        final ExperimentCommand command = new ExperimentCommand();
        new CommandLine(command).parseArgs(words.split(" ", -1));
        return command.stages();
    }

    @Test
    void everyCellHasAForkOfEachBenchmarkInEachRoundAndEveryOtherRoundRunsBackwards() {
        final List<String> round = List.of("election, heartbeat 20 ms", "failover, heartbeat 20 ms",
                "commits, heartbeat 20 ms", "election, heartbeat 20 ms, checks 30 ms",
                "failover, heartbeat 20 ms, checks 30 ms",
                "commits, heartbeat 20 ms, checks 30 ms");

        final List<String> titles = new ArrayList<>(MeasurementPlan
                .of("a", List.of(), stages("--heartbeats 20 --checks 0,30 -f 2")).turns().stream()
                .map(turn -> turn.of().title()).toList());

        assertEquals(round, titles.subList(0, round.size()));
        Collections.reverse(titles);
        assertEquals(round, titles.subList(0, round.size()));
    }

    @Test
    void timeoutsFollowTheHeartbeatExceptWhereCommitsAreMeasured() {
        final Planned plan = planned("--heartbeats 20 --checks 30 -f 1 -p rate=500");

        assertEquals(List.of("100", "100", "1000"), plan.parameter("electionTimeoutMinMs"));
        assertEquals(List.of("", "500", ""), plan.parameter("rate"));
        assertEquals(List.of("30ms", "30ms", "30ms"), plan.setting("check.interval"));
        assertEquals(List.of("30ms", "30ms", "1s"), plan.setting("check.timeout"));
    }

    @Test
    void onANetworkTheGridGrowsAndEveryTimeoutClearsTwoRoundTrips() {
        final Planned plan = planned("--short --network three-regions");

        assertEquals("election, heartbeat 10 ms, checks 20 ms", plan.cases().get(3).title());
        assertEquals("198", plan.parameter("electionTimeoutMinMs").get(3));
        assertEquals("168", plan.parameter("checkTimeoutMs").get(3));
        plan.parameter("network").forEach(each -> assertTrue(each.startsWith("three-regions:")));
    }

    @Test
    void processesGetEachHeartbeatAndThenEachCheckIntervalWithTheMiddleOne() {
        final Planned plan = planned(
                "--processes --heartbeats 50,5,20 --checks 30 --round-trip 2 -p links=loopback");

        assertEquals(List.of("5ms", "5ms", "20ms", "20ms", "50ms", "50ms", "20ms", "20ms"),
                plan.setting("heartbeat"));
        assertEquals("failover, heartbeat 20 ms, checks 30 ms", plan.cases().get(6).title());
        assertEquals("104ms..208ms", plan.setting("election-timeout").get(6));
        assertEquals("34ms", plan.setting("check.timeout").get(6));
        assertEquals(List.of("pause", ""), plan.parameter("fault").subList(0, 2));
    }

    @ParameterizedTest
    @CsvSource({"--heartbeats 50, 4000", "--heartbeats 100 --round-trip 70, 6400"})
    void twoTrialsOutlastTheTimeInWhichASecondPauseMakesAMemberUnhealthy(final String words,
            final String calmMs) {
        assertEquals(calmMs,
                planned("--processes -p links=loopback " + words).parameter("calmMs").get(0));
    }

    private static Planned planned(final String words) {
        final ExperimentCommand command = new ExperimentCommand();
        new CommandLine(command).parseArgs(words.split(" ", -1));
        return new Planned(List.of(command.cases(new PlanResolver(new HostsOptions(), List.of()))),
                List.of());
    }

    @ParameterizedTest
    @CsvSource({"--heartbeats 0, must be 1 to 1000", "--trials 2, so that each fork has a median",
        "-p heartbeatMs=5, the grid is set by", "-p nodes=2, no majority",
        "-p nods=3, has a parameter nods", "-f 0, must be 1 to 100000",
        "-f 100001, must be 1 to 100000",
        "--round-trip 5 -p roundTripMs=6, set the same thing"})
    void whatCannotBeRunIsRefusedBeforeAnyFork(final String words, final String reason) {
        final String message =
                assertThrows(BadInputException.class, () -> planned(words)).getMessage();

        assertTrue(message.contains(reason), message);
    }
}
