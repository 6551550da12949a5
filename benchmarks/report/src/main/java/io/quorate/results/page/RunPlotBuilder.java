package io.quorate.results.page;

import io.quorate.results.network.Network;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Finds the curves that recorded runs have. */
public final class RunPlotBuilder {
    /** The name of the runs of {@code quorate experiment}. */
    public static final String EXPERIMENT = "experiment";
    static final String INTERVALS = "Error bars are 95 % intervals across forks (JVMs). A"
            + " bar without a cap extends beyond the panel, and a single fork has no bar.";
    private static final Set<String> OPEN_LOOPS = Set.of("open", "remote-open", "peer-open");
    /** Parameters that may reach only some panels of an experiment, with their defaults. */
    private static final Map<String, String> USUAL =
            Map.of("fault", "crash", "cause", "crash", "roundTripMs", "0");
    private static final int HEARTBEATS_IN_A_TIMEOUT = 5;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_MICRO = 1e3;

    private final List<RecordedRun> runs;

    /** The curves of these runs, which share the figures. */
    public RunPlotBuilder(final List<RecordedRun> runs) {
        this.runs = runs;
    }

    /** All figures that have data. */
    public List<Plot> all() {
        return Stream.of(opening(), byHeartbeat(), byLoad(), byWindow()).flatMap(List::stream)
                .distinct().toList();
    }

    /** Returns the figures that show the effect of what the runs have varied. */
    public List<Plot> opening() {
        final List<Plot> ofVerbs = Stream.of(byHeartbeat(), byWorkload(),
                IntervalAnswer.of(runs.get(0)).map(IntervalAnswer::plot).stream().toList())
                .flatMap(List::stream).toList();
        if (!ofVerbs.isEmpty()) {
            return ofVerbs;
        }
        final Map<String, List<Plot>> plots = new ParameterCurves(runs).byParameter();
        Map.of("rate", byLoad(), "window", byWindow()).forEach((name, own) ->
                plots.computeIfPresent(name, (same, general) -> own.isEmpty() ? general : own));
        return plots.values().stream().flatMap(List::stream).toList();
    }

    /** Each system has a curve there, so several runs do not share the plot. */
    private List<Plot> byWorkload() {
        if (runs.size() > 1 || !runs.get(0).info().name().equals(WorkloadTables.RUN)) {
            return List.of();
        }
        final WorkloadTables tables = new WorkloadTables(new ComparedSystems(runs.get(0)));
        return tables.workloads().stream().map(workload -> WorkloadPlot.of(tables, workload))
                .filter(plot -> !plot.panels().isEmpty()).toList();
    }

    /**
     * Plots election time, failover time and throughput against the heartbeat interval. Each leader
     * check interval gets a curve.
     */
    public List<Plot> byHeartbeat() {
        final List<RecordedRun> experiments =
                runs.stream().filter(run -> run.info().name().equals(EXPERIMENT))
                        .filter(run -> !IntervalAnswer.isOfProcesses(run)).toList();
        final List<Plot.Panel> panels = List.of(
                heartbeats(experiments, "Election, idle", "ElectionLatency", "election"),
                heartbeats(experiments, "Election, under load", "FailoverTime", "election"),
                heartbeats(experiments, "Failover, under load", "FailoverTime", "failover"),
                heartbeats(experiments, "Commits", "", "throughput"));
        return new Plot("heartbeat", "Effect of the heartbeat interval",
                "All values are medians. Elections and failovers follow a crash of the leader,"
                        + " unless a panel names another fault; commits are measured without a"
                        + " fault. Without leader checks, the election timeout is 5 to 10"
                        + " heartbeats. With them, a leader is suspected after 3 failed checks,"
                        + " each of which times out after one interval. "
                        + INTERVALS + experiments.stream().map(RunPlotBuilder::origin).distinct()
                                .collect(Collectors.joining()),
                "heartbeat, ms", panels).split();
    }

    private static String origin(final RecordedRun run) {
        return network(run) + " Commit " + run.info().git().label() + ", all members in one JVM on "
                + run.environment().fact("cpu", "logical_count") + " processors.";
    }

    /** Describes the network of an experiment's elections, and what it added to their timeouts. */
    private static String network(final RecordedRun run) {
        return run.series().stream().filter(series -> series.title().startsWith("ElectionLatency"))
                .findFirst().flatMap(series -> Network.of(series.params())
                        .filter(network -> !network.isNone())
                        .map(network -> " The network is " + network.describe() + ". It adds "
                                + Math.round(number(series, "electionTimeoutMinMs")
                                        - HEARTBEATS_IN_A_TIMEOUT * number(series, "heartbeatMs"))
                                + " ms to the shortest election timeout and to the check timeout."))
                .orElse("");
    }

    private static Plot.Panel heartbeats(final List<RecordedRun> runs, final String title,
            final String benchmark, final String metric) {
        final boolean isRate = metric.equals("throughput");
        final Predicate<Series> isShown = series -> series.title().startsWith(benchmark)
                && series.metric().name().equals(metric);
        final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
        for (final RecordedRun run : runs) {
            final String prefix = runs.size() > 1 ? "run " + (runs.indexOf(run) + 1) + ": " : "";
            run.series().stream().filter(isShown)
                    .sorted(Comparator.comparingInt(RunPlotBuilder::checkMs))
                    .forEach(series -> Plot.Point.of(number(series, "heartbeatMs"), series, 0.5,
                            isRate ? 1 : NANOS_PER_MILLI).ifPresent(point -> add(curves, prefix
                                    + (checkMs(series) == 0 ? "election timeout"
                                            : "checks every " + checkMs(series) + " ms"), point)));
        }
        final String unusual = runs.stream().flatMap(run -> run.series().stream()).filter(isShown)
                .flatMap(series -> series.params(USUAL.keySet()).entrySet().stream())
                .filter(param -> !USUAL.entrySet().contains(param)).map(param -> ", " + param)
                .distinct().collect(Collectors.joining());
        return new Plot.Panel(title + unusual, isRate ? "ops/s" : "ms", isRate, curves);
    }

    /** The interval of leader checks; 0 if there are none. */
    private static int checkMs(final Series series) {
        final Map<String, String> params = Spellings.ofMember(series.params());
        return params.getOrDefault("detector", "").equals("election-timeout") ? 0
                : Quantity.of(params.getOrDefault("check.interval", "0")).orElseThrow().amount()
                        .intValue();
    }

    /** Latency against offered load, a curve for each system or configuration. */
    public List<Plot> byLoad() {
        final List<Plot.Panel> panels = DoubleStream.of(0.5, 0.9, 0.99, 0.999).mapToObj(q ->
                new Plot.Panel(Quantile.label(q), "us", false, curves("rate",
                series -> OPEN_LOOPS.contains(series.benchmark()),
                (run, latency) -> Plot.Point.of(number(latency, "rate"), latency, q,
                        NANOS_PER_MICRO).map(point -> new Plot.Point(point.x(), point.y(),
                                missedItsRate(run, latency))))))
                .toList();
        return new Plot("ramp", "Latency by offered load", "Commands are sent at a fixed rate, and"
                + " each latency is measured from when its command was due. A hollow marker means"
                + " that the system did not reach the rate, so its queue grew. " + INTERVALS,
                "offered commands/s", panels).split();
    }

    /** A latency log's name leaves out some defaults, so a rate has the fullest name that fits. */
    private static boolean missedItsRate(final RecordedRun run, final Series latency) {
        return run.series().stream().anyMatch(achieved -> achieved.missedItsRate()
                && fits(latency, achieved) && run.series().stream().noneMatch(other ->
                        other.benchmark().equals(latency.benchmark()) && fits(other, achieved)
                        && other.params().size() > latency.params().size()));
    }

    /** Such a name has a hash in place of a directory or another long value. */
    private static boolean fits(final Series latency, final Series achieved) {
        return latency.params().entrySet().stream().allMatch(named -> {
            final String value = achieved.params().getOrDefault(named.getKey(), "");
            return named.getValue().equals(value.replace('/', '-'))
                    || named.getValue().equals(HexFormat.of().toHexDigits(value.hashCode(), 6));
        });
    }

    private List<Plot> byWindow() {
        return new Plot("windows", "Throughput by window", "Commands completed per second (median"
                + " over iterations), by the number of commands outstanding at a time. "
                + INTERVALS, "window",
                List.of(new Plot.Panel("Throughput", "ops/s", false, curves("window",
                        series -> series.metric().unit() == BenchmarkMetric.Unit.OPS_PER_SECOND,
                        (run, series) -> Plot.Point.of(number(series, "window"), series, 0.5, 1)))))
                .split();
    }

    /**
     * Groups the wanted series into curves with {@code param} on the x axis. Drops curves with only
     * one point.
     */
    private Map<String, List<Plot.Point>> curves(final String param, final Predicate<Series> wanted,
            final BiFunction<RecordedRun, Series, Optional<Plot.Point>> point) {
        final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
        for (final RecordedRun run : runs) {
            run.series().stream().filter(wanted)
                    .filter(series -> series.params().getOrDefault(param, "").matches("[1-9]\\d*"))
                    .forEach(series -> point.apply(run, series).ifPresent(
                            at -> add(curves, ReportLabels.label(runs, run, series, param), at)));
        }
        curves.values().removeIf(points -> points.size() < 2);
        return curves;
    }

    static void add(final Map<String, List<Plot.Point>> curves, final String name,
            final Plot.Point point) {
        if (point.y().estimate() > 0) {
            curves.computeIfAbsent(name, first -> new ArrayList<>()).add(point);
        }
    }

    private static double number(final Series series, final String param) {
        return Double.parseDouble(series.params().get(param));
    }
}
