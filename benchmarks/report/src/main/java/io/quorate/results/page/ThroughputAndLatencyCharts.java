package io.quorate.results.page;

import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.SingleValueObservations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The figures of throughputs and latencies: percentile curves and iterations. */
final class ThroughputAndLatencyCharts {
    private static final double NANOS_PER_MICRO = 1e3;
    /** With fewer forks the interval is too wide to be of use. */
    private static final int FORKS_OF_A_BAND = 3;
    private static final double[] QUANTILES = {
        0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.98, 0.99, 0.995, 0.998, 0.999, 0.9995, 0.9999, 0.99999,
        0.999999};

    private final List<RecordedRun> runs;

    ThroughputAndLatencyCharts(final List<RecordedRun> runs) {
        this.runs = runs;
    }

    List<ReportChart> all() {
        return Stream.of(latencies(), iterations("iterations", BenchmarkMetric.Unit.OPS_PER_SECOND),
                iterations("iteration-times", BenchmarkMetric.Unit.NANOS)).flatMap(List::stream)
                .toList();
    }

    private List<ReportChart> latencies() {
        final List<Object> curves = new ArrayList<>();
        for (final RecordedRun run : runs) {
            run.series().stream().filter(each -> each.metric().name().equals("latency"))
                    .filter(series -> series.quantile(0.5).isSupported())
                    .forEach(series -> curves.add(
                            curve(ReportLabels.label(runs, run, series, ""), series)));
        }
        return new ReportChart("latency", "percentiles", "Latency by percentile",
                "Both axes are logarithmic: each step to the right adds a nine (p90, p99, p99.9)."
                        + " Thin lines are 95 % intervals across forks, shown where at least three"
                        + " forks have enough samples. A curve ends where it has too few samples.",
                ReportLabels.commands(runs), Map.of("curves", curves)).split("curves");
    }

    private static Map<String, Object> curve(final String name, final Series series) {
        final List<double[]> points = new ArrayList<>();
        for (final double q : QUANTILES) {
            series.figure(q).ifPresent(at -> points.add(series.byFork(q).length < FORKS_OF_A_BAND
                    ? new double[] {q, micros(at.estimate())}
                    : new double[] {q, micros(at.estimate()), micros(at.low()),
                        micros(at.high())}));
        }
        return Map.of("name", name, "n", series.observations().n(),
                "max", micros(series.observations().max()), "points", points);
    }

    private static double micros(final double nanos) {
        return ReportLabels.round(nanos / NANOS_PER_MICRO);
    }

    private List<ReportChart> iterations(final String id, final BenchmarkMetric.Unit unit) {
        final List<Object> lines = new ArrayList<>();
        for (final RecordedRun run : runs) {
            for (final Series series : run.series()) {
                if (series.metric().isAverage() && series.metric().unit() == unit
                        && series.observations() instanceof SingleValueObservations values
                        && values.n() > values.forks()) {
                    lines.add(Map.of("name", ReportLabels.label(runs, run, series, ""), "forks",
                            IntStream.range(0, values.forks())
                                    .mapToObj(fork -> points(values, fork)).toList()));
                }
            }
        }
        return new ReportChart(id, "lines", "Results by iteration",
                "Each line is one JVM after its warm-up. A slope suggests that the warm-up was too"
                        + " short.",
                ReportLabels.commands(runs), Map.of("lines", lines, "x", "iteration", "y",
                        unit == BenchmarkMetric.Unit.NANOS ? "ns" : "ops/s")).split("lines");
    }

    private static List<double[]> points(final SingleValueObservations values, final int fork) {
        final List<double[]> points = new ArrayList<>();
        final double[] observed = values.ofFork(fork);
        for (int i = 0; i < observed.length; i++) {
            points.add(new double[] {i, ReportLabels.round(observed[i])});
        }
        return points;
    }
}
