package io.quorate.results.compare;

import io.quorate.results.Csv;
import io.quorate.results.run.ParameterColumns;
import io.quorate.results.run.Series;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
            lines.add(Csv.join(List.of(
                    row.benchmark(), Series.text(row.key()), row.metric().name(), row.statistic(),
                    DisplayUnit.of(row.metric().unit(), 1).symbol(),
                    figure(row.a().figure().estimate()), low(row.a().figure()),
                    figure(row.a().figure().high()), Integer.toString(row.a().forks()),
                    Long.toString(row.a().n()),
                    figure(row.b().figure().estimate()), low(row.b().figure()),
                    figure(row.b().figure().high()), Integer.toString(row.b().forks()),
                    Long.toString(row.b().n()),
                    figure(row.ratio().estimate()), low(row.ratio()),
                    figure(row.ratio().high()), row.verdict().name().toLowerCase(Locale.ROOT),
                    Integer.toString(row.moreForks()),
                    Boolean.toString(comparison.isHeadline(row)))));
        }
        return ParameterColumns.added(lines,
                comparison.rows().stream().map(ComparisonRow::key).toList());
    }

    private static String low(final Interval interval) {
        return interval.isBounded() ? figure(interval.low()) : "";
    }

    private static String figure(final double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%.6g", value) : "";
    }
}
