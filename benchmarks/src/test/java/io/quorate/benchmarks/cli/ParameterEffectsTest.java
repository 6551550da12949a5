package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterEffectsTest {
    @ParameterizedTest
    @CsvSource({"checkIntervalMs, leader-check", "phiThreshold nodes, phi",
        "rttLosses checkRetries, any(leader-check+rtt)", "checkIntervalMs detector,", "nodes,"})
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
        "FailoverTime -p detector=any(phi+leader-check) -p checkRetries=2; ''"})
    void aParameterWithoutEffectIsNamedWithTheReason(final String typed, final String note) {
        final String[] words = typed.split(" ", -1);

        assertEquals(note, String.join("\n", ParameterEffects.notes(
                BenchmarkCase.of(JmhLauncher.parse(words)),
                RunCommand.paramNames(List.of(words)))));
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
        assertEquals(List.of("checkIntervalMs-20: running with detector=leader-check, as only that"
                + " reads checkIntervalMs"), round.notes(sides));
    }
}
