package io.quorate.results.view;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.TextTable;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Figure;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.Measure;
import io.quorate.results.run.NeedlessElections;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunView;
import io.quorate.results.run.Series;
import io.quorate.results.run.Trial;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.Quantiles.Quantile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/** Finds the figures of runs, and writes them as {@value #FILE}. */
public final class Figures {
    public static final String FILE = "results.csv";
    /** The parameter that tells the figures of several runs apart. */
    public static final String RUN = "run";

    private static final String NEEDLESS = "needless elections";
    private static final String ELECTION = Measure.ELECTION_NS.title();
    /** A model's median takes many draws, and each view of a run asks for it. */
    private static final Map<ElectionModel, Double> MODELLED_NS = new ConcurrentHashMap<>();

    private final RecordedRun run;
    private final List<Trial> trials;
    private final RunView view;

    private Figures(final RecordedRun run) {
        this.run = run;
        trials = run.trials();
        view = RunView.read(run.path());
    }

    /** Returns all figures of these runs. If there are several, each has its run as a parameter. */
    public static List<Figure> of(final List<RecordedRun> runs) {
        return runs.stream().flatMap(run -> {
            final Figures figures = new Figures(run);
            return run.series().stream().flatMap(figures::of).map(figure -> runs.size() == 1
                    ? figure : figure.with(withRun(figure.params(), run, runs), figure.rules()));
        }).toList();
    }

    /** Adds the run's name to parameters, with its place if another run has the same name. */
    static SortedMap<String, String> withRun(final Map<String, String> params,
            final RecordedRun run, final List<RecordedRun> runs) {
        final String name = run.info().name();
        final SortedMap<String, String> all = new TreeMap<>(params);
        all.put(params.containsKey(RUN) ? "from" : RUN, runs.stream()
                .filter(other -> other.info().name().equals(name)).count() == 1 ? name
                        : name + "#" + (runs.stream().map(RecordedRun::path).toList()
                                .indexOf(run.path()) + 1));
        return all;
    }

    private Stream<Figure> of(final Series series) {
        final List<Figure> figures = new ArrayList<>();
        final Observations all = series.observations();
        final BenchmarkMetric metric = series.metric();
        final boolean isMain = isMain(series);
        for (final double q : metric.quantiles()) {
            series.figure(q).ifPresent(value -> figures.add(figure(series, metric.name(),
                    Quantile.label(q), metric.unit(), value, isMain && q == 0.5)));
        }
        if (metric.quantiles().size() > 1) {
            figures.add(figure(series, metric.name(), "max", metric.unit(),
                    Interval.unbounded(all.max()), isMain && series.figure(0.5).isEmpty()));
        }
        if (metric.name().equals(ELECTION)) {
            ElectionModel.of(series.params()).ifPresent(model -> figures.add(figure(series,
                    "modelled election", Figure.MEDIAN, metric.unit(),
                    Interval.unbounded(MODELLED_NS.computeIfAbsent(model,
                            _ -> 1e6 * model.quantile(0.5))), false)));
        } else if (metric.name().equals(Measure.FAILOVER_NS.title())) {
            NeedlessElections.of(series, trials).filter(seen -> seen.watchedNs() > 0)
                    .ifPresent(seen -> figures.add(figure(series, NEEDLESS, "",
                            BenchmarkMetric.Unit.PER_MINUTE, seen.perMinute(), true)));
        }
        final boolean isFailed = siblings(series).anyMatch(Series::missedItsRate);
        return view.rulesOf(series).stream().flatMap(rules -> figures.stream()
                .map(figure -> figure.with(figure.params(), rules).failed(isFailed)));
    }

    private static Figure figure(final Series of, final String metric, final String statistic,
            final BenchmarkMetric.Unit unit, final Interval value, final boolean isMain) {
        return new Figure(of.title(), of.params(), Map.of(), metric, statistic, unit, value,
                of.observations().forks(), of.observations().n(), isMain, false);
    }

    /** A failover includes an election, which is shown unless a benchmark has only elections. */
    private boolean isMain(final Series series) {
        return series.metric().isMain() && !(series.metric().name().equals(ELECTION)
                && !hasOnlyElections(series) && run.series().stream().anyMatch(other ->
                        other.metric().name().equals(ELECTION) && hasOnlyElections(other)));
    }

    private boolean hasOnlyElections(final Series series) {
        return run.series().stream().noneMatch(other -> other.benchmark().equals(series.benchmark())
                && other.metric().name().equals(Measure.FAILOVER_NS.title()));
    }

    /** Returns what the same forks have measured. Other systems' latencies have their own name. */
    private Stream<Series> siblings(final Series series) {
        return run.series().stream().filter(other -> other.params().equals(series.params())
                && (other.benchmark().equals(series.benchmark())
                        || !series.benchmark().contains(".")));
    }

    /** Writes a row for each figure of a run into its folder, and returns the file. */
    public static Path writeCsv(final RecordedRun run) {
        final Figures figures = new Figures(run);
        final ForkLedger ledger = ForkLedger.read(run.path());
        final List<String> names = run.series().stream()
                .flatMap(series -> series.params().keySet().stream()).distinct().sorted().toList();
        final List<String> ruled = figures.view.cells().stream()
                .flatMap(cell -> cell.rules().keySet().stream()).distinct().sorted().toList();
        final TextTable table = new TextTable();
        Stream.of(Stream.of("benchmark", "metric", "statistic", "unit", "estimate", "low", "high",
                "forks", "n", "sitting", "missed_rate"), names.stream().map("param."::concat),
                ruled.stream().map("rule."::concat)).flatMap(each -> each).forEach(table::left);
        run.series().forEach(series -> figures.of(series).forEach(figure -> table.row(Stream.of(
                Stream.of(figure.benchmark(), figure.metric(), figure.statistic(),
                        DisplayUnit.of(figure.unit(), 1).symbol()),
                numbers(figure.value()).stream(),
                Stream.of(figure.forks(), figure.n(), ledger.sittingsOf(series), figure.isFailed()),
                names.stream().map(name -> figure.params().getOrDefault(name, "")),
                ruled.stream().map(name -> figure.rules().getOrDefault(name, "")))
                .flatMap(each -> each).toList())));
        final Path file = run.folder().resolve(FILE);
        AtomicFileWriter.replace(file, table.csv());
        return file;
    }

    /** Returns the estimate and its bounds for CSV; unknown bounds are empty. */
    public static List<String> numbers(final Interval value) {
        final DoubleFunction<String> text = number -> !Double.isFinite(number) ? ""
                : new BigDecimal(number, new MathContext(6)).stripTrailingZeros().toPlainString();
        return List.of(text.apply(value.estimate()),
                value.isBounded() ? text.apply(value.low()) : "",
                value.isBounded() ? text.apply(value.high()) : "");
    }
}
