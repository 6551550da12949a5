package io.quorate.results.compare;

import io.quorate.results.TextTable;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.view.DisplayUnit;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints a comparison: the two runs with the settings that differ, and a row for each ratio. */
public final class ComparisonTable {
    private ComparisonTable() {
    }

    /** Formats the comparison for a terminal. */
    public static String render(final Comparison comparison) {
        return render(comparison, TextTable::toString);
    }

    /** Formats for a terminal the runs, only the headline rows, the noise, and how they differ. */
    public static String headlines(final Comparison comparison) {
        final StringBuilder out = new StringBuilder(sides(comparison) + "\n");
        final List<ComparisonRow> rows =
                comparison.rows().stream().filter(comparison::isHeadline).toList();
        if (!rows.isEmpty()) {
            out.append(table(comparison, rows, false)).append('\n');
        }
        NoiseTable.sentence(comparison).ifPresent(noise -> out.append(noise).append('\n'));
        comparison.caveats().forEach(note -> out.append("note: ").append(note).append('\n'));
        return out.toString();
    }

    /** Formats the comparison as Markdown. */
    public static String markdown(final Comparison comparison) {
        return render(comparison, table -> table.markdown() + "\n");
    }

    private static String render(
            final Comparison comparison, final Function<TextTable, String> form) {
        final StringBuilder out = new StringBuilder();
        out.append(form.apply(sides(comparison)));
        final String both = Parameters.text(comparison.common());
        out.append(both.isEmpty() ? "" : "in both: " + both + "\n").append('\n');
        out.append(form.apply(table(comparison))).append('\n');
        comparison.shares().forEach(share -> out.append(share.sentence()).append("\n\n"));
        out.append(legend(comparison));
        out.append(NoiseTable.render(comparison));
        comparison.notes().forEach(note -> out.append("note: ").append(note).append('\n'));
        return out.toString();
    }

    /** Formats only the rows of the comparison. */
    static String rows(final Comparison comparison) {
        return table(comparison).toString();
    }

    private static TextTable sides(final Comparison comparison) {
        final TextTable sides = new TextTable().left("").left("run").left("commit").left("jdk")
                .left("started").right("steal %").left("settings that differ");
        side(sides, "A", comparison.a(), comparison.onlyOfA());
        side(sides, "B", comparison.b(), comparison.onlyOfB());
        return sides;
    }

    private static void side(
            final TextTable sides,
            final String letter,
            final RecordedRun run,
            final Map<String, String> settings) {
        final Double steal = run.info().noise().get("steal_percent");
        sides.row(
                letter,
                run.info().name(),
                run.info().git().label(),
                run.environment().fact("jvm", "version") + " "
                        + run.environment().fact("jvm", "gc"),
                run.info().startedUtc(),
                steal == null ? "-" : steal,
                settings.isEmpty() ? "none"
                        : Parameters.text(settings).replaceAll("=(?= |$)", "=(default)"));
    }

    private static TextTable table(final Comparison comparison) {
        return table(comparison, comparison.rows(), true);
    }

    /** A table that is not whole leaves ratios and verdicts to the sentences below it. */
    private static TextTable table(final Comparison comparison, final List<ComparisonRow> rows,
            final boolean isWhole) {
        final TextTable table = new TextTable().left("").left("benchmark").left("metric")
                .right("A").right("B");
        if (isWhole) {
            table.right("B/A").right("forks x trials").left("verdict");
        }
        for (final ComparisonRow row : rows) {
            final DisplayUnit unit = DisplayUnit.of(row.metric().unit(), rows.stream()
                    .filter(row::isLike).findFirst().orElseThrow().a().figure().estimate());
            final DoubleFunction<String> format = FigureFormat.column(rows.stream()
                    .filter(row::isLike).flatMap(like -> Stream.of(like.a(), like.b()))
                    .map(side -> side.figure().dividedBy(unit.size())).toList());
            table.row(List.of(comparison.isHeadline(row) ? "*" : "",
                    (row.benchmark() + " " + Parameters.text(row.key())).strip(),
                    row.metric().name() + (row.q() == 0.5 ? "" : " " + row.statistic()) + " ("
                            + unit.symbol() + ")",
                    FigureFormat.of(row.a().figure().dividedBy(unit.size()), format),
                    FigureFormat.of(row.b().figure().dividedBy(unit.size()), format),
                    FigureFormat.of(row.ratio()), sizes(row), verdict(row))
                    .subList(0, isWhole ? 8 : 5));
        }
        return table;
    }

    private static String sizes(final ComparisonRow row) {
        final String a = size(row.a());
        final String b = size(row.b());
        return a.equals(b) ? a : a + ", " + b;
    }

    private static String size(final ComparisonRow.Side side) {
        return side.forks() + " x " + Math.round((double) side.n() / side.forks());
    }

    private static String verdict(final ComparisonRow row) {
        return switch (row.verdict()) {
            case DIFFERENT -> "different: B " + (row.isBetter() ? "faster" : "slower");
            case EQUIVALENT -> "equivalent";
            case INCONCLUSIVE -> "inconclusive" + hint(row);
        };
    }

    private static String hint(final ComparisonRow row) {
        if (row.moreForks() == 0) {
            return "";
        }
        return row.moreForks() >= ComparisonRow.MANY
                ? ": " + ComparisonRow.MANY + " more forks would not settle it"
                : ": try " + row.moreForks() + " more fork" + (row.moreForks() == 1 ? "" : "s")
                        + " each";
    }

    private static String legend(final Comparison comparison) {
        return "*: a headline (main result). Equivalent: the whole interval lies within "
                + FigureFormat.percent(comparison.options().effect()) + ".\n"
                + "Different: if A and B are in fact equal, at most one comparison in 20 calls any"
                + " headline different\n(Holm's correction). The same holds separately for the"
                + " other rows.\n"
                + "Intervals: Student's t on the logarithms of the forks' figures. Forks with too"
                + " few samples for a\npercentile are pooled into groups; a single fork or group"
                + " has no interval.\n";
    }
}
