package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.peers.PeerComparisonPlan.ElectionTimingPreset;
import io.quorate.results.Links;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Figure;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunView;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Quantiles;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotPlots;
import io.quorate.results.view.PivotTables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of {@code quorate peers}. A system with several layouts is shown in its fastest. */
record PeerReport(PeerComparisonPlan plan, PeerResults results) {
    private static final double QUIET = 0.05;            // of the processors
    private static final String AERON = PeerKind.AERON_CLUSTER_DEPLOYED.label();
    private static final Set<String> SHOWN = Set.of("peer", "payload", "window", "layout",
            Links.KEY, "setting", Parameters.HEARTBEAT, Parameters.TIMEOUT);

    /** Formats a whole run, and draws its latencies by load into its folder. */
    static String of(final PeerComparisonPlan plan, final RecordedRun run,
            final Map<BenchmarkCase, String> failures) {
        final PeerResults results =
                new PeerResults(run.series(), JmhJson.secondaries(run.path()), failures);
        final PeerReport report = new PeerReport(plan, results);
        return report.text() + report.latencyByLoad(
                new RecordedRun(run.path(), run.info(), run.environment(), results.series().all()));
    }

    /** Formats all tables, followed by the reasons for any missing results. */
    String text() {
        return Stream.of(commits(), failovers()).filter(figures -> !figures.isEmpty())
                .map(figures -> "\n" + new PivotTables(new Pivot(figures, RunView.NONE))
                        .render(PivotTables.Format.TEXT))
                .collect(Collectors.joining()) + notes();
    }

    /** Returns the throughputs that are shown. */
    private List<Series> fastest() {
        return plan.payloads().stream().flatMap(payload -> plan.windows().stream()
                .flatMap(window -> plan.kinds().stream().flatMap(
                        kind -> results.series().fastest(kind.label(), payload, window).stream())))
                .toList();
    }

    /** Returns another system's throughput at the same load. */
    private Optional<Series> beside(final Series one, final String peer) {
        return results.series().fastest(peer, Integer.parseInt(one.params().get("payload")),
                Integer.parseInt(one.params().get("window")));
    }

    private PeerKind kindOf(final Series series) {
        return plan.kinds().stream()
                .filter(kind -> kind.label().equals(series.params().get("peer"))).findFirst()
                .orElseThrow();
    }

    private Optional<Series> aeronBeside(final Series one) {
        return beside(one, AERON).filter(_ -> PeerKind.QUORATE_VARIANTS.contains(kindOf(one)));
    }

    List<Figure> commits() {
        final PeerSeries all = results.series();
        final List<Figure> figures = new ArrayList<>();
        for (final Statistic statistic : Statistic.values()) {
            final String name = statistic == Statistic.THROUGHPUT ? "commits"
                    : statistic.name().toLowerCase(Locale.ROOT);
            for (final Series each : fastest()) {
                all.figure(each, statistic).ifPresent(own -> {
                    figures.add(figure(each, name, own.series().metric().unit(), own.interval()));
                    beside(each, kindOf(each).measure().label()).filter(ours -> !ours.equals(each))
                            .flatMap(ours -> all.figure(ours, statistic))
                            .ifPresent(ours -> figures.add(ratio(each, name + " / Quorate's",
                                    own.over(ours))));
                    aeronBeside(each).flatMap(theirs -> all.figure(theirs, statistic))
                            .ifPresent(theirs -> figures.add(ratio(each,
                                    name + " / Aeron Cluster's", own.over(theirs))));
                });
            }
        }
        for (final Series each : fastest()) {
            figures.add(figure(each, "CPU per command", BenchmarkMetric.Unit.NANOS,
                    Interval.unbounded(1e3 * results.cost(CostProfiler.CPU, each))));
            figures.add(figure(each, "allocation", BenchmarkMetric.Unit.BYTES,
                    Interval.unbounded(results.cost(CostProfiler.BYTES, each))));
        }
        figures.removeIf(each -> Double.isNaN(each.value().estimate()));
        return figures;
    }

    List<Figure> failovers() {
        final PeerSeries all = results.series();
        final List<Figure> figures = new ArrayList<>();
        for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
            plan.kinds().forEach(kind -> all.failovers(kind.label(), setting.label())
                    .ifPresent(times -> {
                        PeerSeries.Figure.of(times, 0.5).ifPresent(own -> {
                            figures.add(figure(times, "failover", BenchmarkMetric.Unit.NANOS,
                                    own.interval()));
                            all.medianFailover(kind.measure().label(), setting.label())
                                    .filter(ours -> !ours.equals(own)).ifPresent(ours -> figures
                                            .add(ratio(times, "failover / Quorate's",
                                                    own.over(ours))));
                        });
                        figures.add(figure(times, "longest", BenchmarkMetric.Unit.NANOS,
                                Interval.unbounded(times.observations().max())));
                    }));
        }
        return figures;
    }

    private static Figure ratio(final Series of, final String name, final Interval value) {
        return figure(of, name, BenchmarkMetric.Unit.TIMES_FLOOR, value);
    }

    private static Figure figure(final Series of, final String name,
            final BenchmarkMetric.Unit unit, final Interval value) {
        return new Figure(of.title(), of.params(SHOWN), name, Figure.MEDIAN, unit, value,
                of.observations().forks(), of.observations().n());
    }

    /** Draws latency against offered load, and returns it as a table. */
    private String latencyByLoad(final RecordedRun run) {
        if (plan.rates().isEmpty()) {
            return "";
        }
        final List<Figure> figures = Figures.of(List.of(run)).stream()
                .filter(each -> each.params().containsKey("rate") && each.metric()
                        .equals("latency"))
                .toList();
        final StringBuilder text = new StringBuilder();
        if (!figures.isEmpty()) {
            final Pivot pivot = new Pivot(figures, new RunView("rate", List.of(), figures.stream()
                    .filter(each -> each.statistic().matches("p50|p99"))
                    .map(each -> each.label()).distinct().toList(), List.of()));
            text.append("\nLatency by offered load:\n").append(new PivotTables(pivot).text());
            new PivotPlots(pivot).byMetric().forEach(
                    plot -> text.append("picture " + plot.writeSvg(run.path()) + "\n"));
        }
        final List<String> drawn = run.series().stream()
                .filter(series -> series.params().containsKey("rate")
                        && series.metric().name().equals("latency"))
                .map(series -> series.params().get("peer")).toList();
        plan.able().stream().filter(kind -> !drawn.contains(kind.label())).forEach(kind -> text
                .append(kind + ": no latency by load, because it failed"
                        + " or answers out of order\n"));
        return text.toString();
    }

    private String notes() {
        final StringBuilder text = new StringBuilder("\n");
        for (final PeerKind kind : plan.kinds()) {
            final String hindrance = kind.hindrance(plan.durability());
            text.append(hindrance.isEmpty() ? "" : kind + ": " + hindrance + "\n");
        }
        fastest().forEach(ours -> aeronBeside(ours)
                .filter(theirs -> !results.haveEqualLoad(ours, theirs))
                .ifPresent(theirs -> text.append(kindOf(ours) + " and Aeron Cluster had an unequal"
                        + " load: " + Math.round(results.cost(CostProfiler.OUTSTANDING, ours))
                        + " and " + Math.round(results.cost(CostProfiler.OUTSTANDING, theirs))
                        + " outstanding, at window " + ours.params().get("window") + "\n")));
        results.errors().forEach(error -> text.append(error).append('\n'));
        plan.kinds().stream().map(plan::links).distinct().sorted().map(Links::legend)
                .forEach(text::append);
        text.append(noise());
        text.append(compilers());
        if (plan.trials() > 0) {
            text.append("failover: a median needs " + Quantile.needed(0.5) + " trials; heartbeats"
                    + " and timeouts apply where they can be set.\n          A kill is the easiest"
                    + " fault; \"quorate peers failover\" also measures silent faults\n");
        }
        return text.toString();
    }

    /** Reports how much of the machine other processes used, which slows the systems unequally. */
    private String noise() {
        final double[] shares = results.costs(PeerSeries.OTHERS, Map.of());
        if (shares.length == 0) {
            return "";
        }
        final Quantiles sample = Quantiles.of(shares);
        return sample.max() < QUIET ? "noise: other work took less than "
                + FigureFormat.percent(QUIET) + " of the processors\n"
                : "noise: other work took " + FigureFormat.percent(sample.exact(0.5))
                        + " of the processors at the median and up to "
                        + FigureFormat.percent(sample.max()) + ": a quiet machine gives better\n"
                        + "       figures, especially for systems with many threads\n";
    }

    /** Reports forks whose JIT compilers began again after the warm-up. They count all the same. */
    private String compilers() {
        final Map<String, double[]> shares = new LinkedHashMap<>();
        plan.kinds().forEach(kind -> shares.put(kind.toString(),
                results.costs(PeerSeries.COMPILERS, Map.of("peer", kind.label()))));
        return PeerSeries.compilersNote(shares).map(note -> note + "\n").orElse("");
    }
}
