package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.Runs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ComparisonSummaryTest {
    private static final String FLOOR = "io.quorate.benchmarks.FloorBenchmark.floor";

    @TempDir
    private Path results;

    private Comparison failovers(final double msOfA, final double msOfB) {
        final Runs runs = new Runs(results);
        return Comparison.of(runs.failoverRun("a", 50, msOfA), runs.failoverRun("b", 10, msOfB),
                Comparison.Options.DEFAULT);
    }

    /** Forks of the floor, and of commits unless their rate is 0. */
    private Path rates(final int forks, final double floor, final double commits) {
        final Runs runs = new Runs(results);
        final RunFolder run = runs.start("rates");
        final Map<String, String> params = Map.of("window", "64");
        Json.write(run.nextJmhFile(), List.of(Map.of("benchmark", FLOOR, "mode", "thrpt", "params",
                params, "primaryMetric", Map.of("scoreUnit", "ops/s", "rawData", IntStream
                        .range(0, forks).mapToObj(fork -> List.of(floor + fork)).toList()))));
        if (commits > 0) {
            runs.throughput(run, params, forks, commits);
        }
        run.finish();
        return run.path();
    }

    @Test
    void aDifferenceIsOneSentenceWithItsInterval() {
        final String answer = ComparisonSummary.sentences(failovers(100, 62));

        assertTrue(answer.matches("B's failover takes 0\\.6\\d+ \\(0\\.6\\d+ to 0\\.6\\d+\\)"
                + " times as long as A's: B is faster\\.\n"), answer);
    }

    @Test
    void equalThingsAreCalledTheSame() {
        final String answer = ComparisonSummary.sentences(failovers(100, 100));

        assertTrue(answer.endsWith("times as long as A's: the same within 5 %.\n"), answer);
    }

    @Test
    void theDataSayWhatTheSentenceSays() throws IOException {
        final JsonNode row = new ObjectMapper().readTree(ComparisonSummary.json(failovers(62, 124)))
                .path("rows").path(0);

        assertEquals("slower", row.path("verdict").asString());
        assertEquals(2, row.path("ratio").path("estimate").asDouble(), 0.05);
        assertEquals(62e6, row.path("a").path("estimate").asDouble(), 1e6);
    }

    @Test
    void aDifferenceOfThreeForksAsksForMore() {
        final String answer = ComparisonSummary.sentences(Comparison.of(rates(3, 9000, 1000),
                rates(3, 9000, 2000), Comparison.Options.DEFAULT));

        assertTrue(answer.endsWith("run 5 or more.\n"), answer);
    }

    @Test
    void aSlowerFloorAloneIsNoRegressionAndSettlesNothing() {
        final Comparison comparison =
                Comparison.of(rates(6, 9000, 0), rates(6, 4500, 0), Comparison.Options.DEFAULT);

        assertEquals(0, comparison.slower());
        assertFalse(comparison.isSettled());
    }

    @ParameterizedTest
    @CsvSource({"4500, 500, 0", "4500, 250, 1", "18000, 1000, 1"})
    void commitsOfRunsAtDifferentTimesAreJudgedByTheirFloor(final double floor,
            final double commits, final int slower) {
        assertEquals(slower, Comparison.of(rates(6, 9000, 1000), rates(6, floor, commits),
                Comparison.Options.DEFAULT).slower());
    }

    @Test
    void aRunThatWasBoundToFewerProcessorsIsRefusedByName() {
        final Runs runs = new Runs(results);
        final Path a = runs.fact("cpu", "available_to_jvm", "2").failoverRun("a", 50, 100);
        final Path b = runs.fact("cpu", "available_to_jvm", "1").failoverRun("b", 50, 100);

        final String message = assertThrows(ResultsException.class,
                () -> Comparison.of(a, b, Comparison.Options.DEFAULT)).getMessage();

        assertTrue(message.startsWith("A had cpu available_to_jvm '2' and B had '1'"), message);
    }
}
