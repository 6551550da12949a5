package io.quorate.results.view;

import io.quorate.results.TextTable;
import io.quorate.results.run.Figure;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.WordUtils;

/** Prints a {@link Pivot} as tables. Columns whose figures have the same keys share a table. */
public final class PivotTables {
    /** The width of a terminal. */
    public static final int COLUMNS = 100;
    /** About as many letters fit across a page, in small print. */
    private static final int PAGE_COLUMNS = 120;

    private final Pivot pivot;

    /** The forms in which tables are printed. */
    public enum Format {
        TEXT,
        MARKDOWN,
        LATEX,
        CSV
    }

    /** A column of the pivot, or its part for one value of the lines. */
    private record Part(Pivot.Column column, String line, List<Pivot.Entry> entries) {
        String heading() {
            return column.label() + " (" + column.unit().symbol() + ")"
                    + (line.isEmpty() ? "" : ", " + line);
        }
    }

    public PivotTables(final Pivot pivot) {
        this.pivot = pivot;
    }

    /** Returns the tables, followed by the {@link #notes}. CSV is one table and nothing else. */
    public String render(final Format format) {
        return switch (format) {
            case TEXT -> text() + notes().stream().map(note -> wrapped("", note))
                    .collect(Collectors.joining());
            case MARKDOWN -> groups().stream().map(parts -> table(parts).markdown() + "\n")
                    .collect(Collectors.joining()) + String.join(" ", notes()) + "\n";
            case LATEX -> "% needs \\usepackage{booktabs}\n" + fitting(PAGE_COLUMNS).stream()
                    .map(parts -> "\\begin{table*}\n\\centering\\footnotesize\n\\caption{"
                            + TextTable.escapeLatex(pivot.caption(notes(parts.stream()
                                    .map(Part::column).distinct().toList())))
                            + "}\n" + table(parts).latex() + "\\end{table*}\n")
                    .collect(Collectors.joining("\n"));
            case CSV -> csv();
        };
    }

    /** Returns only the tables, each followed by a blank line and no wider than a terminal. */
    public String text() {
        return fitting(COLUMNS).stream().map(parts -> table(parts) + "\n")
                .collect(Collectors.joining());
    }

    /** Divides the columns among tables of that width; those of one metric stay together. */
    private List<List<Part>> fitting(final int width) {
        final List<List<Part>> tables = new ArrayList<>();
        for (final List<Part> parts : groups()) {
            for (int from = 0, to = 1; from < parts.size(); from = to++) {
                while (to < parts.size() && table(parts.subList(from, to + 1)).width() <= width) {
                    to++;
                }
                int whole = to;
                while (whole > from && whole < parts.size()
                        && parts.get(whole).column.equals(parts.get(whole - 1).column)) {
                    whole--;
                }
                to = whole > from ? whole : to;
                tables.add(parts.subList(from, to));
            }
        }
        return tables;
    }

    /** Says how to read the figures, and under which conditions they were measured. */
    public List<String> notes() {
        return notes(pivot.columns());
    }

    private List<String> notes(final List<Pivot.Column> columns) {
        final List<Figure> figures = columns.stream().flatMap(column -> column.entries().stream())
                .map(Pivot.Entry::figure).toList();
        final List<String> notes = new ArrayList<>(List.of(legend(figures)));
        if (figures.stream().anyMatch(Figure::isFailed)) {
            notes.add("FAILED: the offered rate was not reached.");
        }
        if (figures.stream().anyMatch(each -> each.isMain() && each.statistic().equals("max"))) {
            notes.add("A median needs " + Quantile.needed(0.5) + " trials; max is the longest.");
        }
        notes.addAll(pivot.conditions(columns));
        return notes;
    }

    static String legend(final List<Figure> figures) {
        final IntSummaryStatistics forks =
                figures.stream().mapToInt(Figure::forks).summaryStatistics();
        return (forks.getMax() <= 1 ? "Medians of a single fork, which has no interval."
                : "Medians unless named otherwise, with 95 % intervals across " + forks.getMin()
                        + (forks.getMin() == forks.getMax() ? "" : " to " + forks.getMax())
                        + " forks.")
                + (figures.stream().anyMatch(each -> each.statistic().isEmpty())
                        ? " Needless elections are a count, with Poisson's interval." : "");
    }

    /** Breaks a text after a label into lines for a terminal. */
    public static String wrapped(final String label, final String text) {
        return label + WordUtils.wrap(text, COLUMNS - label.length(),
                "\n" + " ".repeat(label.length()), false) + "\n";
    }

    private List<List<Part>> groups() {
        return List.copyOf(pivot.columns().stream().collect(Collectors.groupingBy(this::rowKeys,
                LinkedHashMap::new, Collectors.flatMapping(this::parts, Collectors.toList())))
                .values());
    }

    private List<String> rowKeys(final Pivot.Column column) {
        return column.own(pivot.keys()).stream().filter(key -> !pivot.lines().contains(key))
                .toList();
    }

    private Stream<Part> parts(final Pivot.Column column) {
        final List<String> lines = column.own(pivot.lines());
        return column.entries().stream().collect(Collectors.groupingBy(entry -> entry.get(lines),
                () -> new TreeMap<>(Pivot::compare), Collectors.toList())).values().stream()
                .map(some -> new Part(column, PivotPlots.label(lines, some.getFirst()), some));
    }

    private TextTable table(final List<Part> parts) {
        return table(parts, rowKeys(parts.getFirst().column), part -> List.of(part.heading()),
                part -> {
                    final double unit = part.column.unit().size();
                    final DoubleFunction<String> format = FigureFormat.column(part.column.entries()
                            .stream().map(each -> each.figure().value().dividedBy(unit)).toList());
                    return figure -> List.of(FigureFormat.of(figure.value().dividedBy(unit), format)
                            + (figure.isFailed() ? " FAILED" : ""));
                });
    }

    private String csv() {
        final List<Part> parts = groups().stream().flatMap(List::stream).toList();
        return table(parts, pivot.keys().stream().filter(key -> !pivot.lines().contains(key))
                .toList(), part -> Stream.of("", " low", " high").map(part.heading()::concat)
                        .toList(),
                part -> figure -> Figures
                        .numbers(figure.value().dividedBy(part.column.unit().size())))
                .csv();
    }

    private static TextTable table(final List<Part> parts, final List<String> keys,
            final Function<Part, List<String>> headings,
            final Function<Part, Function<Figure, List<String>>> cells) {
        final TextTable table = new TextTable();
        keys.forEach(table::left);
        final SortedMap<List<String>, List<String>> rows = new TreeMap<>(Pivot::compare);
        parts.forEach(part -> part.entries.forEach(
                entry -> rows.put(entry.get(keys), new ArrayList<>(entry.get(keys)))));
        for (final Part part : parts) {
            headings.apply(part).forEach(table::right);
            final Map<List<String>, Figure> figures = part.entries.stream().collect(Collectors
                    .toMap(entry -> entry.get(keys), Pivot.Entry::figure, (first, _) -> first));
            final Function<Figure, List<String>> format = cells.apply(part);
            rows.forEach((key, row) -> row.addAll(figures.containsKey(key)
                    ? format.apply(figures.get(key))
                    : Collections.nCopies(headings.apply(part).size(), "")));
        }
        rows.values().forEach(table::row);
        return table;
    }
}
