package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Series;
import io.quorate.results.stats.SingleValueObservations;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SummaryTableTest {
    private static Series series(
            final String benchmark,
            final Map<String, String> params,
            final BenchmarkMetric metric,
            final double... values) {
        return new Series(
                benchmark, new TreeMap<>(params), metric,
                new SingleValueObservations(List.of(values,
                        DoubleStream.of(values).map(value -> 1.02 * value).toArray())));
    }

    @Test
    void aRunIsSummedUpAsFarAsItsSamplesGo() {
        final double[] times = IntStream.rangeClosed(1, 20).mapToDouble(ms -> ms * 1e6).toArray();
        final String table = SummaryTable.render(List.of(
                series("a.FBenchmark.go", Map.of("nodes", "3"),
                        BenchmarkMetric.headline("failover"), times),
                series("a.C.go", Map.of("window", "1", "nodes", "3"),
                        BenchmarkMetric.throughput(), 1, 2, 3),
                series("a.C.go", Map.of("window", "64", "nodes", "3"),
                        BenchmarkMetric.throughput(), 41_234)));
        assertEquals(List.of(
                "benchmark|parameters|metric|unit|p50|p90|p99|max|forks x trials",
                "F.go|failover|ms|10.6 (9.4 to 12.0)|18.4|-|20.4|2 x 20",
                "C.go|window=1|throughput|ops/s|2.02 (1.78 to 2.29)|-|-|-|2 x 3",
                "C.go|window=64|throughput|ops/s|42k (37k to 47k)|-|-|-|2 x 1"),
                table.lines().filter(line -> !line.startsWith("-"))
                        .map(line -> line.replaceAll("  +", "|")).toList());
    }
}
