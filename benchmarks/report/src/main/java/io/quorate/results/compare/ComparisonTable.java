package io.quorate.results.compare;

import io.quorate.results.TextTable;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.run.Spellings;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Prints a comparison for a terminal.
 * <pre>
 *    run           commit   jdk         started               steal %  settings that differ
 * -  ------------  -------  ----------  --------------------  -------  --------------------
 * A  raft-default  3f2c1ab  17.0.15 G1  2026-11-22T22:15:30Z  0.12     heartbeat=50ms
 * B  raft-fast     3f2c1ab  17.0.15 G1  2026-11-22T22:31:02Z  0.09     heartbeat=10ms
 * in both: nodes=3 transport=aeron-udp
 *
 * benchmark  metric        unit                 A                    B    B/A   95 % interval  ...
 * ---------  ------------  ----  ----------------  -------------------  -----  --------------  ...
 * Failover   failover p50  ms    171 (166 to 177)  38.9 (38.1 to 39.7)  0.227  0.218 .. 0.236  ...
 * </pre>
 */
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
            out.append(table(comparison, rows)).append('\n');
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
        final String both = Series.text(comparison.common());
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
                        : Series.text(Spellings.ofMember(settings))
                                .replaceAll("=(?= |$)", "=(default)"));
    }

    private static TextTable table(final Comparison comparison) {
        return table(comparison, comparison.rows());
    }

    private static TextTable table(final Comparison comparison, final List<ComparisonRow> rows) {
        final boolean keyed = rows.stream().anyMatch(row -> !row.key().isEmpty());
        final TextTable table = new TextTable().left("").left("benchmark");
        if (keyed) {
            table.left("parameters");
        }
        table.left("metric").left("unit").right("A").right("B").right("B/A")
                .right("95 % interval").right("forks x trials").left("verdict");
        rows.forEach(row -> table.row(cells(row, keyed, comparison.isHeadline(row))));
        return table;
    }

    private static List<String> cells(final ComparisonRow row, final boolean keyed,
            final boolean isHeadline) {
        final DisplayUnit scale = DisplayUnit.of(row.metric().unit(), row.a().figure().estimate());
        final List<String> cells = new ArrayList<>();
        cells.add(isHeadline ? "*" : "");
        cells.add(row.benchmark());
        if (keyed) {
            cells.add(Series.text(row.key()));
        }
        cells.add(row.metric().name() + " " + row.statistic());
        cells.add(scale.symbol());
        cells.add(scale.format(row.a().figure()));
        cells.add(scale.format(row.b().figure()));
        cells.add(FigureFormat.estimate(row.ratio()));
        cells.add(FigureFormat.range(row.ratio()));
        cells.add(sizes(row));
        cells.add(verdict(row));
        return cells;
    }

    private static String sizes(final ComparisonRow row) {
        final String a = size(row.a());
        final String b = size(row.b());
        return a.equals(b) ? a : a + ", " + b;
    }

    private static String size(final ComparisonRow.Side side) {
        return SummaryTable.size(side.forks(), side.n());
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
