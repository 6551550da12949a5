package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.benchmarks.cli.SweepPlan.ElectionCount;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepPlanTest {
    private static MeasurementPlan plan(final int budgetSeconds) {
        return new SweepPlan(new SweepGrid(List.of("heartbeat=5,10,20", "rate=0")).points(),
                new ElectionCount(10), 42, Duration.ofSeconds(budgetSeconds), List.of("sweep"))
                .withinBudget().forks();
    }

    @ParameterizedTest
    @CsvSource({"60, 5 10 20 20 10 5", "16, 5 10 10 5", "1, 5 5"})
    void theCellsThatFitTheBudgetAreInterleaved(final int seconds, final String heartbeats) {
        assertEquals(heartbeats, plan(seconds).turns().stream()
                .map(turn -> turn.of().params().get("heartbeatMs"))
                .collect(Collectors.joining(" ")));
    }

    @Test
    void onlyARunOfTheSameCellsCanBeResumed() {
        assertEquals(plan(60).sides().get(0).name(), plan(60).sides().get(0).name());
        assertNotEquals(plan(60).sides().get(0).name(), plan(16).sides().get(0).name());
    }
}
