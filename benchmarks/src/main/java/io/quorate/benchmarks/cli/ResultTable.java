package io.quorate.benchmarks.cli;

import io.quorate.results.TextTable;
import io.quorate.results.compare.DisplayUnit;
import io.quorate.results.run.NeedlessElections;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import io.quorate.results.run.Trial;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one table that ends a run: a row for each main result, in at most 100 columns. */
final class ResultTable {
    private static final String MEDIAN = "median";
    private static final String SAMPLES = "n";
    private static final String P99 = "p99";
    private static final String LATENCY = "latency p50";
    private static final String LATENCY_P99 = "latency p99";
    private static final String NEEDLESS = "needless";

    private final List<Row> rows = new ArrayList<>();

    /** A result, with the parameters that tell it from others of its benchmark. */
    private record Row(String title, Map<String, String> params, Map<String, String> figures) {
    }

    ResultTable(final RunSummary summary) {
        final List<Series> main = summary.mainSeries();
        final List<Trial> trials = summary.run().trials();
        for (final Series series : main) {
            final Map<String, String> params = Spellings.ofMember(series.params());
            params.keySet().retainAll(Series.varying(main.stream()
                    .filter(other -> other.benchmark().equals(series.benchmark()))
                    .map(other -> Spellings.ofMember(other.params())).toList()));
            params.replaceAll((name, value) -> Series.brief(value));
            final Map<String, String> figures = new HashMap<>();
            figures.put(MEDIAN, text(series, series.figure(0.5))
                    + (series.missedItsRate() ? " FAILED" : ""));
            figures.put(SAMPLES, Long.toString(series.observations().n()));
            series.figure(0.99).filter(tail -> !series.metric().isAverage())
                    .ifPresent(tail -> figures.put(P99, text(series, Optional.of(tail))));
            summary.latencies(series).ifPresent(latency -> {
                figures.put(LATENCY, text(latency, latency.figure(0.5)));
                figures.put(LATENCY_P99, text(latency, latency.figure(0.99)));
            });
            NeedlessElections.of(series, trials)
                    .ifPresent(seen -> figures.put(NEEDLESS, seen.toString()));
            rows.add(new Row(series.title(), params, figures));
        }
    }

    private static String text(final Series series, final Optional<Interval> figure) {
        return figure.map(value -> {
            final DisplayUnit unit = DisplayUnit.of(series.metric().unit(), value.estimate());
            return unit.format(value) + " " + unit.symbol();
        }).orElse("-");
    }

    /** Returns the fullest form that fits. */
    @Override
    public String toString() {
        final List<List<String>> choices = List.of(
                List.of(MEDIAN, P99, LATENCY, LATENCY_P99, SAMPLES, NEEDLESS),
                List.of(MEDIAN, P99, LATENCY, NEEDLESS), List.of(MEDIAN, NEEDLESS));
        return Stream.concat(choices.stream().map(figures -> table(figures, false)),
                choices.stream().map(figures -> table(figures, true)))
                .filter(table ->
                        table.lines().allMatch(line -> line.length() <= NarrowText.COLUMNS))
                .findFirst().orElseGet(() -> table(List.of(MEDIAN), true));
    }

    /** Each parameter has a column, or all are stacked in one. */
    private String table(final List<String> wanted, final boolean isStacked) {
        final List<String> figures = wanted.stream()
                .filter(name -> rows.stream().anyMatch(row -> row.figures.containsKey(name)))
                .toList();
        final List<String> names = isStacked ? List.of("parameters") : rows.stream()
                .flatMap(row -> row.params.keySet().stream()).distinct().sorted().toList();
        final TextTable table = new TextTable().left("benchmark");
        names.forEach(table::left);
        figures.forEach(table::right);
        for (final Row row : rows) {
            final List<String> pairs =
                    row.params.entrySet().stream().map(Object::toString).toList();
            table.row(Stream.of(Stream.of(row.title),
                    isStacked ? Stream.of(pairs.isEmpty() ? "" : pairs.get(0))
                            : names.stream().map(name -> row.params.getOrDefault(name, "")),
                    figures.stream().map(name -> row.figures.getOrDefault(name, "")))
                    .flatMap(cells -> cells).toList());
            pairs.stream().skip(1).filter(pair -> isStacked).forEach(pair -> table.row("", pair));
        }
        return table.toString();
    }

    /** Explains the columns that need it. */
    String legend() {
        return Stream.of(
                has(MEDIAN, "[") ? "Brackets hold the 95 % interval across forks." : "",
                has(MEDIAN, "FAILED") ? "FAILED: the requested rate was not reached." : "",
                rows.stream().anyMatch(row -> row.figures.get(MEDIAN).equals("-"))
                        ? "-: a median needs " + Quantile.needed(0.5) + " trials." : "",
                has(NEEDLESS, "") ? "The column needless counts the elections that replaced a"
                        + " healthy leader." : "")
                .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    }

    private boolean has(final String column, final String text) {
        return rows.stream().anyMatch(row -> row.figures.containsKey(column)
                && row.figures.get(column).contains(text));
    }
}
