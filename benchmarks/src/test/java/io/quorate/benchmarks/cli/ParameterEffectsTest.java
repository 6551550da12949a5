package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                ParameterEffects.impliedDetector(List.of(given.split(" ", -1))));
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
                + " FailoverTime.failover with evidence=connection",
        "FailoverTime -p evidence=connection -p detector=phi -p fault=pause; evidence has no effect"
                + " in FailoverTime.failover with fault=pause",
        "LeaderCheckCost -p detector=leader-check; ''",
        "LeaderCheckCost -p=detector=phi --p checkTimeoutMs=5; checkTimeoutMs, detector have no"
                + " effect in LeaderCheckCost.commit, which has no such parameter",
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
                BenchmarkCase.of(JmhLauncher.parse(words)),
                JmhLauncher.params(List.of(words)))));
    }

    @Test
    void aComparedCheckIntervalReachesFailoversAndCommitsAndTheOtherSideHasNoChecks() {
        final List<ParameterPreset> sides =
                List.of(ParameterPreset.of("checkIntervalMs=20"), ParameterPreset.of("nodes=3"));
        final ComparisonRoundPlan round = new CompareForkOptions().stages(List.of());
        final List<BenchmarkCase> checked = JmhStage.cases(round.of(sides.get(0), sides, 2, 7));
        final List<BenchmarkCase> plain = JmhStage.cases(round.of(sides.get(1), sides, 2, 7));

        assertEquals("leader-check", checked.get(0).params().get("detector"));
        assertEquals("7", checked.get(0).params().get("seed"));
        assertEquals("20", checked.get(1).params().get("checkIntervalMs"));
        assertEquals("0", plain.get(1).params().get("checkIntervalMs"));
        assertEquals(List.of("checkIntervalMs-20: running with detector=leader-check, which"
                + " reads checkIntervalMs"), round.notes(sides));
    }

    @Test
    void aSideWithoutChecksHasNoneWhenTheirCostIsAskedForByName() {
        final List<ParameterPreset> sides =
                List.of(ParameterPreset.of("raft-default"), ParameterPreset.of("es-default"));
        final ComparisonRoundPlan round = new ComparisonRoundPlan("LeaderCheckCost", Map.of(),
                new ComparisonRoundPlan.Iterations(null, null, null, null, null));

        assertEquals(List.of("0", "1000"), sides.stream().map(side -> JmhStage
                .cases(round.of(side, sides, 2, 7)).get(0).params().get("checkIntervalMs"))
                .toList());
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
        final List<BenchmarkCase> cases = FailoverDelay.fitted(BenchmarkCase.of(JmhLauncher.parse(
                "FailoverTime|CommitLatency", "-p", "roundTripMs=1,50")),
                List.of(), note -> {});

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

        assertTrue(ParameterEffects.notesOnOptions(BenchmarkCase.of(typed), typed).toString()
                .contains(note));
    }
}
