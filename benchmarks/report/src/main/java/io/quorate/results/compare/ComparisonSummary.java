package io.quorate.results.compare;

import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.run.Parameters;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** The answer of a comparison: a sentence for each headline, or all of it as data. */
public final class ComparisonSummary {
    private ComparisonSummary() {
    }

    /**
     * A line for each headline, such as "B's failover takes 0.62 (0.55 to 0.70) times as long as
     * A's."
     */
    public static String sentences(final Comparison comparison) {
        final List<ComparisonRow> headlines =
                comparison.rows().stream().filter(comparison::isHeadline).toList();
        if (headlines.isEmpty() && comparison.missing().isEmpty()) {
            return "Not settled: the runs share no figure that depends on Quorate.\n";
        }
        return Stream.concat(headlines.stream()
                .map(row -> sentence(row, subject(row, headlines), comparison.options().effect())),
                comparison.missing().stream().map(what -> "Not compared: " + what + "."))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Names a row's metric, with the details that distinguish it from the other headlines. */
    private static String subject(final ComparisonRow row, final List<ComparisonRow> headlines) {
        final boolean isOfSeveral = headlines.stream().anyMatch(other ->
                other.metric().equals(row.metric()) && !other.benchmark().equals(row.benchmark()));
        final String where =
                ((isOfSeveral ? row.benchmark() + " " : "") + Parameters.text(row.key())).strip();
        return row.metric().name() + (row.q() == 0.5 ? "" : " " + row.statistic())
                + (where.isEmpty() ? "" : " (" + where + ")");
    }

    private static String sentence(final ComparisonRow row, final String subject,
            final double effect) {
        final String ratio = FigureFormat.of(row.ratio());
        final boolean isTime = row.metric().unit().isBetter(0);
        final String figure = "B's " + subject + (isTime ? " takes " : " is ") + ratio
                + (isTime ? " times as long as A's" : " times A's");
        return figure + switch (row.verdict()) {
            case DIFFERENT -> ": B is " + (row.isBetter() ? "faster." : "slower.");
            case EQUIVALENT -> ": the same within " + FigureFormat.percent(effect) + ".";
            case INCONCLUSIVE -> ": not settled" + (row.moreForks() == 0 ? "."
                    : row.moreForks() >= ComparisonRow.MANY
                            ? ", and " + ComparisonRow.MANY + " more forks would not settle it."
                    : ", " + row.moreForks() + " more fork" + (row.moreForks() == 1 ? "" : "s")
                            + " of each might settle it.");
        } + (row.verdict() == ComparisonVerdict.DIFFERENT && row.hasFewForks()
                ? " With so few forks, up to one comparison in seven shows a false difference: run "
                        + ComparisonRow.ENOUGH_FORKS + " or more." : "");
    }

    /** Formats all rows as one line of JSON; times are in nanoseconds, rates per second. */
    public static String json(final Comparison comparison) {
        final Map<String, Object> all = new LinkedHashMap<>();
        all.put("a", comparison.a().path().toString());
        all.put("b", comparison.b().path().toString());
        all.put("answer", sentences(comparison).lines().toList());
        all.put("rows", comparison.rows().stream()
                .map(row -> data(row, comparison.isHeadline(row))).toList());
        all.put("notes", comparison.notes());
        return new ObjectMapper().valueToTree(all) + "\n";
    }

    private static Map<String, Object> data(final ComparisonRow row, final boolean isHeadline) {
        final Map<String, Object> data = new LinkedHashMap<>();
        data.put("benchmark", row.benchmark());
        data.put("params", row.key());
        data.put("metric", row.metric().name());
        data.put("statistic", row.statistic());
        data.put("unit", row.metric().unit().name().toLowerCase(Locale.ROOT));
        data.put("headline", isHeadline);
        data.put("a", data(row.a().figure()));
        data.put("b", data(row.b().figure()));
        data.put("ratio", data(row.ratio()));
        data.put("forks", Math.min(row.a().forks(), row.b().forks()));
        data.put("verdict", row.verdict() != ComparisonVerdict.DIFFERENT
                ? row.verdict().name().toLowerCase(Locale.ROOT)
                : row.isBetter() ? "faster" : "slower");
        data.put("more_forks", row.moreForks());
        return data;
    }

    /** Returns a figure's estimate and ends; JSON has no infinity, so an unknown one is null. */
    private static Map<String, Double> data(final Interval interval) {
        final Map<String, Double> data = new TreeMap<>();
        data.put("estimate", Double.isFinite(interval.estimate()) ? interval.estimate() : null);
        data.put("low", interval.isBounded() ? interval.low() : null);
        data.put("high", interval.isBounded() ? interval.high() : null);
        return data;
    }
}
