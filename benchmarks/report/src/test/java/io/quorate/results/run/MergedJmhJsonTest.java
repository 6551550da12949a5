package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.Json;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class MergedJmhJsonTest {
    @TempDir
    private Path results;

    private static void round(final RunFolder run, final String window, final double... scores) {
        Json.write(run.nextJmhFile(), List.of(Map.of(
                "benchmark", Runs.COMMIT, "mode", "thrpt", "threads", 1, "forks", 1,
                "params", Map.of("window", window),
                "primaryMetric", Map.of("score", Arrays.stream(scores).average().orElseThrow(),
                        "scoreError", "NaN", "scoreUnit", "ops/s",
                        "rawData", new double[][] {scores}),
                "secondaryMetrics", Map.of())));
    }

    @Test
    void theForksOfAllRoundsAreOneResultAsJmhWouldHaveWrittenIt() {
        final RunFolder run = new Runs(results).start("run");
        round(run, "1", 10, 11);
        round(run, "64", 500, 500);
        round(run, "1", 12, 13);
        run.finish();

        final JsonNode all = Json.tree(run.path().resolve("jmh.json"));

        assertEquals(2, all.size());
        assertEquals(2, all.path(0).path("forks").asInt());
        final JsonNode metric = all.path(0).path("primaryMetric");
        assertEquals(2, metric.path("rawData").size());
        assertEquals(11.5, metric.path("score").asDouble(), 1e-9);
        assertEquals(11.5, metric.path("scorePercentiles").path("50.0").asDouble(), 1e-9);
        // t(3) at 99.9 % is 12.924, the standard error 0.6455
        assertEquals(8.343, metric.path("scoreError").asDouble(), 0.001);
        assertEquals(2, JmhJson.read(run.path().resolve("jmh.json")).get(0).observations()
                .forks());
    }

    private static Map<String, Object> metric(final String unit, final double score,
            final double... iterations) {
        return Map.of("score", score, "scoreUnit", unit, "rawData", new double[][] {iterations});
    }

    @Test
    void maximaStayMaximaAndSumsStaySumsAndQuantilesAreOfAllSamples() {
        final RunFolder run = new Runs(results).start("run");
        for (final double value : new double[] {10, 40}) {
            Json.write(run.nextJmhFile(), List.of(Map.of("benchmark", Runs.COMMIT, "mode", "sample",
                    "primaryMetric", Map.of("scoreUnit", "us/op", "rawDataHistogram",
                            new double[][][][] {{{{value, 100}}}}),
                    "secondaryMetrics", Map.of("latency.max", metric("us", value, value),
                            "gc.count", metric("counts", value, value),
                            "latency.p50", metric("us", value, value),
                            "unknown.sum", metric("B", value + 1, value, 1),
                            "p0.99", metric("us/op", value, value)))));
        }
        run.finish();

        final JsonNode metrics =
                Json.tree(run.path().resolve("jmh.json")).path(0).path("secondaryMetrics");
        assertEquals(List.of(40.0, 50.0, 25.0, 52.0, 40.0),
                Stream.of("latency.max", "gc.count", "latency.p50", "unknown.sum", "p0.99")
                        .map(name -> metrics.path(name).path("score").asDouble()).toList());
    }
}
