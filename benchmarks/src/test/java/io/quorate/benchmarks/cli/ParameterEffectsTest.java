package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.run.Spellings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.Options;

class ParameterEffectsTest {
    @ParameterizedTest
    @CsvSource({"checkIntervalMs, leader-check", "phiThreshold nodes, phi",
        "rttLosses checkRetries, any(leader-check+rtt)", "checkIntervalMs detector,", "nodes,",
        "rttLosses checkIntervalMs, rtt", "phiThreshold checkTimeoutMs, any(leader-check+phi)"})
    void aDetectorsParameterSelectsItUnlessOneIsNamed(final String given, final String detector) {
        assertEquals(Optional.ofNullable(detector),
                PlanResolver.impliedDetector(Stream.of(given.split(" ", -1)).map(Spellings::name)
                        .collect(Collectors.toSet())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "FailoverTime -p detector=phi -p checkRetries=2; checkRetries has no effect in"
                + " FailoverTime.failover with detector=phi",
        "FailoverTime|CommitThroughput -p window=1; window has no effect in"
                + " FailoverTime.failover, which has no such parameter",
        "CommitThroughput -p storage=memory -p dir=x; dir has no effect in"
                + " CommitThroughput.commit with storage=memory",
        "FailoverTime -p detector=rtt -p checkIntervalMs=5; ''",
        "Election -p cause=cold-start -p detector=phi -p evidence=connection; detector, evidence"
                + " have no effect in ElectionLatency.elect with cause=cold-start",
        "FailoverTime -p evidence=connection -p detector=phi; detector has no effect in"
                + " FailoverTime.failover after a crash, which detector.link=tcp reports at once",
        "FailoverTime -p evidence=connection -p detector=phi -p fault=pause; evidence has no effect"
                + " in FailoverTime.failover with fault=pause",
        "CommitThroughput -p idle=spin; idle has no effect in CommitThroughput.commit with"
                + " threading=inline",
        "Election -p election.max=1s; election.max has no effect in ElectionLatency.elect with"
                + " election=ranked",
        "DeployedFailover -p detector=phi -p fault=pause; ''",
        "DeployedCommits -p detector=phi; ''",
        "DeployedFailover -p heartbeat=5ms; heartbeat has no effect in DeployedFailover.failover"
                + " after a crash, which detector.link=tcp reports at once",
        "CommitThroughput -p nodes=1 -p roundTripMs=5; roundTripMs has no effect in"
                + " CommitThroughput.commit with nodes=1",
        "DeployedCommits -p nodes=1 -p links=loopback; ''",
        "DeployedCommits -p nodes=1 -p network=one-rack; " + PlannedNetwork.LABORATORY,
        "CatchUp -p behind=5000; behind has no effect in CatchUp.baseline, whose timed part does"
                + " not depend on that",
        "FailoverTime -p detector=any(phi+leader-check) -p checkRetries=2; ''"})
    void aParameterWithoutEffectIsNamedWithTheReason(final String typed, final String note) {
        final String[] words = typed.split(" ", -1);

        assertEquals(note, String.join("\n", ParameterEffects.notes(
                Planned.asTyped(words),
                JmhLauncher.params(List.of(words)))));
    }

    @Test
    void aComparedCheckIntervalReachesFailoversAndCommitsAndTheOtherSideHasNoChecks() {
        final Planned plan = Planned.by("compare checkIntervalMs=20 nodes=3 --seed 7");

        assertEquals(List.of("leader-check", "leader-check", "election-timeout", ""),
                plan.setting("detector"));
        assertEquals(List.of("20ms", "20ms"), plan.setting("check.interval").subList(0, 2));
        assertEquals(List.of("7", "7", "7", "7"), plan.parameter("seed"));
        assertEquals(List.of("checkIntervalMs-20: running with detector=leader-check, which"
                + " reads check.interval"), plan.notes());
    }

    @Test
    void everyKeyOfEveryPresetOfAClusterReachesAFailover() {
        for (final String name : ParameterPreset.NAMES) {
            final Map<String, List<String>> params = ParameterPreset.of(name).params();
            final List<BenchmarkCase> cases =
                    new JmhStage(name, "FailoverTime", params, 1, 0, 1, 1).cases();

            BenchmarkCatalogue.check(cases);
            assertEquals(List.of(), ParameterEffects.notes(cases, params), name);
        }
    }

    @Test
    void aRoundTripThatFailoversCannotBearStillReachesTheCommits() {
        final List<BenchmarkCase> cases =
                Planned.by("run FailoverTime|CommitLatency -p roundTripMs=1,50").cases();

        assertEquals(List.of("CommitLatency.commit 1", "CommitLatency.commit 50",
                "FailoverTime.failover 0"), cases.stream().map(each -> each.title() + " "
                        + String.join(",", each.ofOneFork().getParameter("roundTripMs").get()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"DeployedCommits -jvmArgsAppend -Xint, only to the client", "Crc -opi 2, -opi",
        "DeployedCommits -prof gc, only to the client", "DeployedCommits, []", "Crc -prof gc, []"})
    void anOptionOfJmhThatMissesTheMembersOrRescalesARateIsNamed(final String words,
            final String note) {
        final Options typed = JmhLauncher.parse(words.split(" ", -1));

        assertTrue(ParameterEffects.notesOnOptions(Planned.asTyped(words.split(" ", -1)), typed)
                .toString().contains(note));
    }
}
