package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.compare.Floors;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.NoiseTable;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.compare.SummaryTable;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Quantiles.Quantile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that end a run: elections and failovers by their quantiles, throughputs with their
 * latencies, their share of the floor, all other times, and the bars that they reach.
 */
final class RunSummary {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double PERCENT = 0.01;
    private static final String BRACKETS = "Brackets hold the 95 % interval of a figure, which is"
            + " the geometric mean of the forks.\n";
    private static final String SCENARIO = "scenario.";

    private final RecordedRun run;

    /** Of a run that has finished, in that folder. */
    RunSummary(final Path folder) {
        run = RecordedRun.open(folder);
    }

    /** Formats the run as a Markdown page: its name as the heading, its origin, and its tables. */
    String markdown() {
        final StringBuilder out = new StringBuilder();
        out.append("# ").append(name()).append("\n\n").append(origin()).append("\n\n");
        final String peers = peers();
        if (!peers.isEmpty()) {
            return out.append("```\n").append(peers.strip()).append("\n```\n").toString();
        }
        out.append(links().isEmpty() ? "" : links() + "\n");
        Stream.of(trials(), throughputs(), otherTimes()).filter(table -> !table.isEmpty())
                .forEach(table -> out.append(table.markdown()).append('\n'));
        RunNotes.of(run).forEach(note -> out.append("Note: ").append(note).append(".\n\n"));
        return out.append(legend()).toString();
    }

    /** Explains the brackets; empty if no figure has any. */
    private String legend() {
        return run.series().stream()
                .anyMatch(series -> series.figure(0.5).filter(Interval::isBounded).isPresent())
                        ? BRACKETS : "";
    }

    RecordedRun run() {
        return run;
    }

    /** Returns everything that the run observed. */
    List<Series> series() {
        return run.series();
    }

    /** Returns each benchmark's headline or else its score, without phases and latencies. */
    List<Series> mainSeries() {
        return run.series().stream().filter(series -> headline(series).isEmpty()
                ? !series.metric().name().equals("latency") || series.benchmark().contains(".")
                : series.metric().name().equals(headline(series))).toList();
    }

    /** The run's name, which is its folder's. */
    String name() {
        return run.path().getFileName().toString();
    }

    /** Returns the value of one of the run's settings; empty if it has none. */
    String setting(final String name) {
        return run.info().settings().getOrDefault(name, "");
    }

    /** Describes the links that the run states, a line for each; empty if it states none. */
    String links() {
        return NetworkSetup.statedLinks(run).stream().map(Links::legend)
                .collect(Collectors.joining());
    }

    /** Describes the machine, and the command that reproduces the run. */
    String origin() {
        return run.environment().fact("cpu", "model") + ", "
                + run.environment().fact("cpu", "logical_count") + " processors, hypervisor: "
                + run.environment().fact("host", "hypervisor") + ", JDK "
                + run.environment().fact("jvm", "version") + ", `"
                + RunInfo.shellCommand(run.info().commandLine()) + "`";
    }

    String peers() {
        return run.peerTables();
    }

    /** Prints all of the run's figures, and how they compare with the performance goals. */
    void print(final PrintWriter out) {
        out.println();
        printTrials(out);
        printThroughputs(out);
        final TextTable others = otherTimes();
        if (!others.isEmpty()) {
            out.println(others);
        }
        if (!legend().isEmpty()) {
            out.println(legend());
        }
        if (!links().isEmpty()) {
            out.println(links());
        }
        final String noise = NoiseTable.render(run);
        if (!noise.isEmpty()) {
            out.println(noise);
        }
    }

    /** Returns the times that have no table of their own, such as those of a start or a sync. */
    private TextTable otherTimes() {
        final List<Series> shown = rates().stream()
                .flatMap(rate -> Stream.concat(Stream.of(rate), latencies(rate).stream())).toList();
        return SummaryTable.of(run.series().stream()
                .filter(series -> headline(series).isEmpty() && !shown.contains(series))
                .toList());
    }

    // ---- elections and failovers ---------------------------------------------------------------

    private void printTrials(final PrintWriter out) {
        final List<Series> headlines = headlines();
        if (headlines.isEmpty()) {
            return;
        }
        out.println(trials());
        headlines.forEach(series -> printPhases(series, varying(series, headlines), out));
        if (headlines.stream().anyMatch(series -> !series.quantile(0.99).isSupported())) {
            out.println("-: too few trials for this percentile; p50 needs " + Quantile.needed(0.5)
                    + ", and p99 needs " + Quantile.needed(0.99));
        }
        out.println();
    }

    private List<Series> headlines() {
        return run.series().stream()
                .filter(series -> series.metric().name().equals(headline(series)))
                .toList();
    }

    private static String headline(final Series series) {
        return series.title().startsWith(SCENARIO) ? "failover"
                : Declaration.of(series.benchmark()).headline();
    }

    private TextTable trials() {
        final List<Series> headlines = headlines();
        final TextTable table = new TextTable().left("").left("").right("n").right("p50 ms")
                .right("p90 ms").right("p99 ms").right("max ms");
        final boolean isModelled = headlines.stream()
                .anyMatch(series -> ElectionModel.of(series.params()).isPresent());
        if (isModelled) {
            table.right("model p50").right("residual");
        }
        for (final Series series : headlines) {
            final List<Object> row = new ArrayList<>(List.of(series.metric().name(),
                    varying(series, headlines), series.observations().n(), quantile(series, 0.5),
                    quantile(series, 0.9), quantile(series, 0.99),
                    millis(Interval.unbounded(series.observations().max()))));
            if (isModelled) {
                row.addAll(besideModel(series));
            }
            table.row(row);
        }
        return table;
    }

    /**
     * Formats two cells in milliseconds: the median election time that the model predicts, and the
     * measured median minus that prediction.
     */
    private static List<String> besideModel(final Series series) {
        final Optional<Interval> median = series.figure(0.5);
        final OptionalDouble model = ElectionModel.of(series.params()).stream()
                .mapToDouble(one -> one.quantile(0.5)).findFirst();
        if (model.isEmpty() || median.isEmpty()) {
            return List.of("-", "-");
        }
        final double modelMs = model.getAsDouble();
        final Interval measured = median.get().dividedBy(NANOS_PER_MILLI);
        final String residual = FigureFormat.estimate(new Interval(measured.estimate() - modelMs,
                measured.low() - modelMs, measured.high() - modelMs));
        return List.of(FigureFormat.ratio(modelMs),
                (residual.startsWith("-") ? "" : "+") + residual);
    }

    private void printPhases(final Series headline, final String params,
            final PrintWriter out) {
        final String phases = run.series().stream()
                .filter(series -> series.benchmark().equals(headline.benchmark())
                        && series.params().equals(headline.params())
                        && series.metric().quantiles().size() == 1)
                .map(phase -> (phase.metric().name().equals(Measure.DRAIN_NS.title()) ? "then "
                        : "") + phase.metric().name() + " " + quantile(phase, 0.5))
                .collect(Collectors.joining(", "));
        if (!phases.isEmpty()) {
            out.println(headline.metric().name() + (params.isEmpty() ? "" : " " + params)
                    + " by phase, medians in ms: " + phases);
        }
    }

    private static String quantile(final Series series, final double q) {
        return series.figure(q).map(RunSummary::millis).orElse("-");
    }

    private static String millis(final Interval nanos) {
        return FigureFormat.of(nanos.dividedBy(NANOS_PER_MILLI));
    }

    // ---- throughputs ---------------------------------------------------------------------------

    private void printThroughputs(final PrintWriter out) {
        final TextTable table = throughputs();
        if (table.isEmpty()) {
            return;
        }
        out.println(table);
        if (rates().stream().anyMatch(Series::missedItsRate)) {
            out.println("FAILED: the requested rate was not reached; a queue grew in at least"
                    + " one fork");
        }
    }

    private List<Series> rates() {
        return run.series().stream()
                .filter(series -> series.metric().unit() == BenchmarkMetric.Unit.OPS_PER_SECOND)
                .toList();
    }

    private TextTable throughputs() {
        final List<Series> throughputs = rates();
        final TextTable table = new TextTable().left("").left("").right("ops/s").right("% of floor")
                .right("p50").right("p99").right("p99.9").right("max");
        for (final Series series : throughputs) {
            final Optional<Series> latency = latencies(series);
            table.row(label(series),
                    varying(series, throughputs),
                    FigureFormat.of(series.figure(0.5).orElseThrow())
                            + (series.missedItsRate() ? " FAILED" : ""),
                    floor(series, throughputs), time(latency, 0.5), time(latency, 0.99),
                    time(latency, 0.999),
                    time(latency.map(all -> Interval.unbounded(all.observations().max()))));
        }
        return table;
    }

    private static String floor(final Series series, final List<Series> all) {
        return Floors.of(series, all)
                .map(floor -> floor.equals(series) ? "100" : FigureFormat.of(
                        series.relativeTo(floor, 0.5).interval().dividedBy(PERCENT)))
                .orElse("-");
    }

    /** A benchmark with settings of its own shares its histogram's name with its baseline. */
    private static String label(final Series series) {
        return histogram(series).isEmpty()
                || !Declaration.of(series.benchmark()).settings().isEmpty() ? series.title()
                        : histogram(series);
    }

    private static String histogram(final Series series) {
        return Declaration.of(series.benchmark()).histogram();
    }

    /** The latencies of a series, by fork. */
    Optional<Series> latencies(final Series series) {
        final String prefix = histogram(series);
        return prefix.isEmpty() ? Optional.empty() : run.series().stream()
                .filter(other -> other.benchmark().equals(prefix) && other.metric().name()
                        .equals("latency")
                        && JmhParamsConverter.recordedNames(prefix, series.params())
                                .contains(JmhParamsConverter.name(prefix, other.params())))
                .findFirst();
    }

    private static String time(final Optional<Series> latency, final double q) {
        return time(latency.flatMap(series -> series.figure(q)));
    }

    /** Formats a latency with its own unit, as latencies span microseconds to seconds. */
    private static String time(final Optional<Interval> latency) {
        return latency.map(nanos -> {
            final DisplayUnit scale = DisplayUnit.ofNanos(nanos.estimate());
            return scale.format(nanos) + " " + scale.symbol();
        }).orElse("-");
    }

    /** Formats this series' values of the parameters that vary among {@code all}. */
    private static String varying(final Series series, final List<Series> all) {
        final TreeSet<String> names = new TreeSet<>(series.params().keySet());
        names.removeIf(name -> all.stream().map(other -> other.params().get(name))
                .filter(value -> value != null).distinct().count() < 2);
        return names.stream().map(name -> name + "=" + series.params().get(name))
                .collect(Collectors.joining(" "));
    }
}
