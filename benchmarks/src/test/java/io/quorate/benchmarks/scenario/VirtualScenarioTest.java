package io.quorate.benchmarks.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios in virtual time. */
@Tag("ci")
class VirtualScenarioTest {
    static List<String> shipped() {
        return ScenarioFinder.NAMES;
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void whatComesWithQuorateGoesAsExpected(final String name) {
        final ScenarioOutcome outcome = run(ScenarioFinder.of(name), 1);

        assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
    }

    /** Pre-vote, vote and the first commit take a round trip each, after the timeout. */
    @Test
    void aFailoverOverANetworkTakesItsRoundTrips() {
        final Scenario scenario = ScenarioFileParser.parse("far", "far", """
                version = 1
                length = "3s"
                [cluster]
                election-timeout = "400ms..500ms"
                [load]
                rate = 20
                [[step]]
                at = "200ms"
                fault = "crash"
                target = "leader"
                """);

        final ScenarioOutcome near = run(scenario, 3);
        final ScenarioOutcome far = run(scenario.over(NetworkFiles.find("three-regions")), 3);

        assertTrue(far.isGood(), String.join("\n", far.lines()));
        assertTrue(near.failoverNs() < 560_000_000 && far.failoverNs() > 560_000_000,
                near.failoverNs() + " and " + far.failoverNs());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"response-timeout, java.lang.IllegalStateException",
        "call-timeout, io.quorate.server.cli.BadInputException"})
    void aTimeoutBelowTheTimeOfAWriteIsNamedAsTheCause(final String key,
            final Class<? extends Exception> thrown) {
        final Scenario scenario = ScenarioFileParser
                .parse("hasty", "hasty", "version = 1\n[load]\n" + key + " = '20ms'\n")
                .over(NetworkFiles.find("three-regions"));

        final String message = assertThrows(thrown, () -> run(scenario, 1)).getMessage();

        assertTrue(message.endsWith("response-timeout and call-timeout in [load] must exceed the"
                + " time of a write"), message);
    }

    @Test
    @Tag("long")
    void aMemberThatFailsDuringTheWarmUpIsNotMistakenForAShortTimeout() {
        final Scenario scenario = ScenarioFileParser.parse("calm", "calm", "version = 1\n")
                .over(NetworkFiles.find("three-regions"));
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            final ClusterUnderTest cluster = crashingLate(target);
            final ScenarioRun run = new ScenarioRun(scenario, cluster);
            assertTrue(run.awaitHealth(() -> {}));
            cluster.strike(3, Fault.CRASH);

            assertEquals("this run injected no fault, because after 3 min it was still waiting"
                    + " for all members to be healthy",
                    assertThrows(IllegalStateException.class, run::run).getMessage());
        }
    }

    @Test
    void oneSeedIsOnePerformance() {
        final Scenario scenario = ScenarioFinder.of("leader-lost");

        final ScenarioOutcome first = run(scenario, 3);

        assertEquals(first.lines(), run(scenario, 3).lines());
        assertFalse(first.lines().equals(run(scenario, 4).lines()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill9", "pause", "partition", "one-way", "lossy-link", "disk-stall",
        "slow-node", "clock-step", "transfer"})
    void noFaultOfALeaderCostsAnAcknowledgedWrite(final String fault) {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse(fault, fault, """
                version = 1
                length = "6s"
                [[step]]
                at = "1s"
                fault = "%s"
                target = "leader"
                for = "2500ms"
                [expect]
                end = "GREEN"
                served-in-end = true
                """.formatted(fault)), 1);

        assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
    }

    /** Whatever its clock began with: the rest of its timeout runs from the leader's last word. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aLeaderIsSuspectedAfterAnElectionTimeoutOfSilence(final long seed) {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse("lost", "lost", """
                version = 1
                length = "4s"
                [cluster]
                heartbeat = "50ms"
                election-timeout = "500ms..1s"
                [[step]]
                at = "1s"
                fault = "crash"
                target = "leader"
                """), seed);
        final Trial trial = outcome.addTo(Trial.of("", Map.of(), 0, 0));
        final long lastNs = trial.get(Measure.LAST_HEARD_NS).getAsLong();
        final long silentNs = trial.get(Measure.DETECT_NS).getAsLong() - lastNs;

        assertTrue(lastNs > -60_000_000 && lastNs < 10_000_000, "last heard at " + lastNs);
        assertTrue(silentNs >= 499_000_000 && silentNs < 1_010_000_000, "silent for " + silentNs);
    }

    @Test
    void aFaultWaitsUntilItsTargetExists() {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse("twice", "twice", """
                version = 1
                length = "12s"
                [cluster]
                nodes = 5
                [[step]]
                at = "1s"
                fault = "crash"
                target = "leader"
                for = "8s"
                [[step]]
                at = "1010ms"
                fault = "crash"
                target = "leader"
                for = "8s"
                [expect]
                elections-min = 2
                end = "GREEN"
                """), 1);

        assertTrue(outcome.isGood(), String.join("\n", outcome.lines()));
    }

    @Test
    void aFaultWhoseTargetNeverExistsIsAnError() {
        final Scenario scenario = ScenarioFileParser.parse("never", "never", """
                version = 1
                length = "6s"
                [[step]]
                at = "1s"
                fault = "crash"
                target = ["leader", "standby"]
                for = "1min"
                [[step]]
                at = "2s"
                fault = "crash"
                target = "leader"
                """);

        final String message =
                assertThrows(IllegalStateException.class, () -> run(scenario, 1)).getMessage();

        assertTrue(message.startsWith("no member matched the target leader"), message);
    }

    @Test
    void whatWasNotExpectedIsNamed() {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse("calm", "calm", """
                version = 1
                length = "2s"
                [expect]
                worst = "RED"
                elections-max = 2
                elections-min = 1
                """), 1);

        assertFalse(outcome.isGood());
        final String all = String.join("\n", outcome.lines());
        assertTrue(all.contains("FAILED  health was GREEN at worst, expected RED"), all);
        assertTrue(all.contains("FAILED  leaders elected: 0, expected at least 1"), all);
        assertTrue(all.contains("ok      leaders elected: 0, expected at most 2"), all);
        assertTrue(all.contains("ok      no acknowledged write is lost"), all);
    }

    @Test
    @Tag("long")
    void repeatedFaultsStrikeAllOverTheCheckInterval() {
        final Scenario scenario = ScenarioFileParser.parse("checks", "checks", """
                version = 1
                length = "4100ms"
                [cluster]
                heartbeat = "10ms"
                election-timeout = "100ms..200ms"
                detector = "leader-check"
                check = {interval = "1s", timeout = "200ms", retries = 1}
                [[step]]
                at = "1s"
                fault = "partition"
                target = "leader"
                for = "2s"
                """);
        final SplittableRandom random = new SplittableRandom(1);
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            final Set<Long> quarters = Stream.generate(() -> new ScenarioRun(scenario, target))
                    .limit(16)
                    .map(run -> run.runAsTrial(random, true).times().get(Measure.DETECT_NS))
                    .map(ns -> (ns - 200_000_000) / 250_000_000).collect(Collectors.toSet());

            assertEquals(Set.of(0L, 1L, 2L, 3L), quarters);
        }
    }

    @Test
    void repeatedFaultsStrikeAllOverTheIntervalOfTheWrites() {
        final Scenario scenario = ScenarioFileParser.parse("rare", "rare", """
                version = 1
                length = "400ms"
                load = {rate = 10}
                step = [{at = "100ms", fault = "transfer", target = "leader"}]
                """);
        final SplittableRandom random = new SplittableRandom(1);
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            assertEquals(50e6, Stream.generate(() -> new ScenarioRun(scenario, target)).limit(12)
                    .mapToLong(run -> run.runAsTrial(random, true).failoverNs()).average()
                    .orElseThrow(), 20e6);
        }
    }

    @Test
    void aRepeatGetsNeitherTheRepliesNorTheValuesOfTheRunBefore() {
        final Scenario scenario = ScenarioFileParser.parse("again", "again", """
                version = 1
                length = "100ms"
                cluster = {shards = 3}
                """);
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            new ScenarioRun(scenario, target).run();

            assertTrue(target.firstNumber() > 20, "above the 20 values so far");
            assertTrue(new ScenarioRun(scenario, target).run().isGood());
        }
    }

    @Test
    void aRunWithoutAFailoverTimeWithholdsTheSummaryOfAll() {
        assertTrue(FailoverTimesReport.table(List.of(
                new ScenarioOutcome(true, List.of(), 5, 1, Map.of(Measure.FAILOVER_NS, 5L)),
                new ScenarioOutcome(true, List.of(), -1, 0, Map.of())))
                .startsWith("no summary: 1 of 2 runs"));
    }

    @Test
    void aLeaderThatWasOnlyPausedIsNotElected() {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse("blip", "blip", """
                version = 1
                length = "1s"
                step = [{at = "100ms", fault = "pause", target = "leader", for = "50ms"}]
                """), 1);

        assertEquals(0, outcome.elections());
        assertEquals(-1, outcome.failoverNs());
    }

    @ParameterizedTest
    @CsvSource({"1, 100ms, true", "1, 200ms, false", "3, 200ms, false", "3, 2s, true"})
    void aFailoverIsTimedOnlyIfNoLaterStepComesBeforeTheElection(final int shards,
            final String second, final boolean isTimed) {
        final ScenarioOutcome outcome = run(ScenarioFileParser.parse("two", "two", """
                version = 1
                length = "3s"
                cluster = {shards = %d, election-timeout = "500ms..600ms"}
                step = [{at = "100ms", fault = "crash", target = "leader"}, {at = "%s", rate = 300}]
                """.formatted(shards, second)), 1);

        assertEquals(isTimed, outcome.failoverNs() > 0);
        assertEquals(isTimed, !outcome.lines().toString().contains("not timed"));
    }

    @Test
    void aCommitOfTheOldLeaderEndsNoFailover() {
        final Scenario scenario = ScenarioFileParser.parse("late", "late", """
                version = 1
                length = "3s"
                step = [{at = "100ms", fault = "crash", target = "leader"}]
                """);
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, 1)) {
            assertEquals(1e9,
                    (double) new ScenarioRun(scenario, crashingLate(target)).run().failoverNs(),
                    5e8);
        }
    }

    /** The same cluster behind an injector that needs 50 ms. */
    private static ClusterUnderTest crashingLate(final ClusterUnderTest target) {
        final TreeMap<Long, Integer> due = new TreeMap<>();
        return (ClusterUnderTest) Proxy.newProxyInstance(ClusterUnderTest.class.getClassLoader(),
                new Class<?>[] {ClusterUnderTest.class}, (proxy, method, args) -> {
                    if (due.floorKey(target.nowNs()) != null) {
                        target.strike(due.pollFirstEntry().getValue(), Fault.CRASH);
                    }
                    return method.getName().equals("strike")
                            ? due.put(target.nowNs() + 50_000_000, (Integer) args[0])
                            : method.invoke(target, args);
                });
    }

    private static ScenarioOutcome run(final Scenario scenario, final long seed) {
        try (ClusterUnderTest target = ScenarioClusterFactory.virtual(scenario, seed)) {
            return new ScenarioRun(scenario, target).run();
        }
    }
}
