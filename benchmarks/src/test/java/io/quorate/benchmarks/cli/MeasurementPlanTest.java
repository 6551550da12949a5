package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.options.Options;

class MeasurementPlanTest {
    private static MeasurementPlan.Side side(final String typed) {
        return new MeasurementPlan.Side("a", Planned.asTyped(typed.split(" ", -1)), new JmhFork());
    }

    private static List<MeasurementPlan.Turn> turns(final String typed) {
        return MeasurementPlan.of(List.of(), side(typed)).turns();
    }

    @Test
    void eachCombinationHasAForkInEachRoundAndEverySecondRoundRunsBackwards() {
        assertEquals(List.of("1", "64", "64", "1", "1", "64"),
                turns("CommitThroughput -f 3 -p window=1,64").stream()
                        .map(turn -> turn.of().params().get("window")).toList());
    }

    @Test
    void aBenchmarkOfFewerForksLeavesTheFirstRoundsToTheOthers() {
        assertEquals(List.of(true, true, true, true, false, false, true),
                turns("FloorBenchmark|FailoverTime -p window=1").stream()
                        .map(turn -> turn.of().isOfTrials()).toList());
    }

    @Test
    void aForkRunsOneBenchmarkOnce() {
        for (final MeasurementPlan.Turn turn : turns("FloorBenchmark|CommitThroughput -f 3")) {
            final Options fork = turn.of().ofOneFork();

            assertEquals(List.of(turn.of().benchmark()),
                    BenchmarkCatalogue.matching(fork.getIncludes(), fork.getExcludes()));
            turn.of().paramsOfJmh().forEach((name, value) ->
                    assertEquals(List.of(value), List.copyOf(fork.getParameter(name).get())));
            assertEquals(1, fork.getForkCount().get());
        }
    }

    @Test
    void sidesTakeTurnsAndNoTwoForksHaveTheSameNumber() {
        final MeasurementPlan.Side side = side("FailoverTime -f 2");
        final List<MeasurementPlan.Turn> turns =
                new MeasurementPlan(List.of(), List.of(side, side), 7, Duration.ZERO).turns();
        final int first = turns.get(0).side();

        assertEquals(List.of(first, 1 - first, 1 - first, first),
                turns.stream().map(MeasurementPlan.Turn::side).toList());
        assertEquals(List.of(1, 2, 3, 4),
                turns.stream().map(MeasurementPlan.Turn::number).toList());
    }

    /** The recorded run of this benchmark took 172 s. */
    @Test
    void theEstimateForRestartsIncludesTheLoadBeforeEachOne() {
        final List<BenchmarkCase> cases = Planned.asTyped("RestartBenchmark");

        assertEquals(188, MeasurementPlan
                .of(List.of(), new MeasurementPlan.Side("run", cases, new JmhFork())).seconds());
    }
}
