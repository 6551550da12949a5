package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.cli.PerformanceGoals.Figure;
import io.quorate.benchmarks.cli.PerformanceGoals.Rule;
import io.quorate.benchmarks.cli.PerformanceGoals.Statistic;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PerformanceGoalsTest {
    @Test
    void aGoalTakesANamedFigureAndReplacesSomeOfItsParameters() {
        assertEquals(List.of(new Rule("tail",
                new Figure("A.b", Map.of("window", "64", "nodes", "3"), Statistic.P99),
                List.of(new Figure("C.d", Map.of(), Statistic.SCORE)), false, 1.5)),
                PerformanceGoals.parse("""
                        [figure.a]
                        benchmark = "A.b"
                        window = 1
                        nodes = 3
                        [[goal]]
                        name = "tail"
                        of = { figure = "a", window = 64, statistic = "p99" }
                        to = [{ benchmark = "C.d" }]
                        at_most = 1.5
                        """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"of = { benchmark = 'A.b' }", "of = { figure = 'a' }, at_most = 1",
        "of = { benchmark = 'A.b' }, at_most = 1, at_least = 1",
        "of = { benchmark = 'A.b' }, too = [], at_most = 1"})
    void anIncompleteOrMistypedGoalIsRefused(final String keys) {
        assertThrows(IllegalArgumentException.class,
                () -> PerformanceGoals.parse("goal = [{ name = 'x', " + keys + " }]"));
    }

    /** A mistyped parameter would match every result, because no run has recorded it. */
    @Test
    void theShippedGoalsNameOnlyParametersThatExist() {
        assertEquals(List.of(), PerformanceGoals.ALL.stream()
                .flatMap(rule -> Stream.concat(Stream.of(rule.of()), rule.to().stream()))
                .flatMap(figure -> figure.params().keySet().stream())
                .filter(name -> !BenchmarkCatalogue.paramNames().contains(name)).toList());
    }
}
