package io.quorate.results.compare;

import io.quorate.results.Csv;
import io.quorate.results.run.ParameterColumns;
import io.quorate.results.run.Parameters;
import io.quorate.results.view.DisplayUnit;
import io.quorate.results.view.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A comparison as comma-separated values, one line for each row of its table, in plain units. */
public final class ComparisonCsv {
    private static final List<String> COLUMNS = List.of(
            "benchmark", "params", "metric", "statistic", "unit", "a", "a_low", "a_high", "a_forks",
            "a_n", "b", "b_low", "b_high", "b_forks", "b_n", "ratio", "ratio_low", "ratio_high",
            "verdict", "more_forks", "headline");

    private ComparisonCsv() {
    }

    /** Formats the comparison as CSV with a header; times are in nanoseconds. */
    public static String render(final Comparison comparison) {
        final List<String> lines = new ArrayList<>(List.of(Csv.join(COLUMNS)));
        for (final ComparisonRow row : comparison.rows()) {
            lines.add(Csv.join(Stream.of(List.of(row.benchmark(), Parameters.text(row.key()),
                    row.metric().name(), row.statistic(),
                    DisplayUnit.of(row.metric().unit(), 1).symbol()),
                    Figures.numbers(row.a().figure()), List.of(row.a().forks(), row.a().n()),
                    Figures.numbers(row.b().figure()), List.of(row.b().forks(), row.b().n()),
                    Figures.numbers(row.ratio()),
                    List.of(row.verdict().name().toLowerCase(Locale.ROOT), row.moreForks(),
                            comparison.isHeadline(row)))
                    .flatMap(List::stream).map(String::valueOf).toList()));
        }
        return ParameterColumns.added(lines,
                comparison.rows().stream().map(ComparisonRow::key).toList());
    }
}
