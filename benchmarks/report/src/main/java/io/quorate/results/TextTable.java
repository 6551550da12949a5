package io.quorate.results;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one aligned table that every command prints.
 * <pre>
 * benchmark      p50 ms   p90 ms     n
 * ------------  -------  -------  ----
 * Failover        171.4    260.2   200
 * </pre>
 * Plain ASCII, no colours, no trailing blanks, lines end in {@code \n}. Not thread-safe.
 */
public final class TextTable {
    private static final String GAP = "  ";
    private static final Pattern RULE = Pattern.compile("-+(" + GAP + "-+)*");
    private static final Pattern LATEX = Pattern.compile("[\\\\{}$&#%_~^<>|\\[*]");
    private static final Pattern COLUMN = Pattern.compile("-+");

    private final List<String> headings = new ArrayList<>();
    private final List<Boolean> rightAligned = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    /** Adds a left-aligned column, for words. */
    public TextTable left(final String heading) {
        return column(heading, false);
    }

    /** Adds a right-aligned column, for figures. */
    public TextTable right(final String heading) {
        return column(heading, true);
    }

    private TextTable column(final String heading, final boolean right) {
        if (!rows.isEmpty()) {
            throw new IllegalStateException("columns come before rows");
        }
        headings.add(heading);
        rightAligned.add(right);
        return this;
    }

    /** Adds a row; missing cells at its end are blank, too many are an error. */
    public TextTable row(final Object... cells) {
        return row(Arrays.asList(cells));
    }

    /** Adds a row; missing cells at its end are blank, too many are an error. */
    public TextTable row(final List<?> cells) {
        if (cells.size() > headings.size()) {
            throw new IllegalArgumentException(
                    cells.size() + " cells in a table of " + headings.size() + " columns");
        }
        final List<String> row = new ArrayList<>();
        for (int i = 0; i < headings.size(); i++) {
            row.add(i < cells.size() ? String.valueOf(cells.get(i)) : "");
        }
        rows.add(row);
        return this;
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    @Override
    public String toString() {
        final int[] widths = widths();
        final StringBuilder out = new StringBuilder();
        line(out, headings, widths);
        line(out, rule(widths), widths);
        rows.forEach(row -> line(out, row, widths));
        return out.toString();
    }

    /** Formats the table as Markdown. */
    public String markdown() {
        final StringBuilder out = new StringBuilder();
        markdown(out, headings);
        out.append('|');
        rightAligned.forEach(right -> out.append(right ? " ---: |" : " --- |"));
        out.append('\n');
        rows.forEach(row -> markdown(out, row));
        return out.toString();
    }

    private static void markdown(final StringBuilder out, final List<String> cells) {
        out.append('|');
        cells.forEach(cell -> out.append(' ').append(cell.replace("|", "\\|")).append(" |"));
        out.append('\n');
    }

    /** Formats the table as a {@code tabular} of LaTeX, with the rules of the package booktabs. */
    public String latex() {
        final Function<List<String>, String> line = cells -> cells.stream()
                .map(cell -> escapeLatex(cell).replaceAll("(?<=[\\dkMG]) to (?=\\d)", "--"))
                .collect(Collectors.joining(" & ", "  ", " \\\\\n"));
        return "\\begin{tabular}{"
                + rightAligned.stream().map(right -> right ? "r" : "l")
                        .collect(Collectors.joining())
                + "}\n  \\toprule\n" + headings.stream().map(TextTable::latexHeading)
                        .collect(Collectors.joining(" & ", "  ", " \\\\\n  \\midrule\n"))
                + rows.stream().map(line).collect(Collectors.joining())
                + "  \\bottomrule\n\\end{tabular}\n";
    }

    /** Gives each part of a heading its own line, as a heading is wider than the figures. */
    private static String latexHeading(final String heading) {
        final String text = escapeLatex(heading);
        return text.contains(", ") ? "\\shortstack[r]{" + text.replace(", ", "\\\\ ") + "}" : text;
    }

    /** Escapes a text so that LaTeX prints it as it is. */
    public static String escapeLatex(final String text) {
        return LATEX.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                switch (found.group()) {
                    case "\\" -> "\\textbackslash{}";
                    case "~", "^" -> "\\" + found.group() + "{}";
                    case "<", ">", "|" -> "$" + found.group() + "$";
                    case "[", "*" -> "{" + found.group() + "}";
                    default -> "\\" + found.group();
                }));
    }

    /** Formats the table as CSV. */
    public String csv() {
        return Stream.concat(Stream.of(headings), rows.stream())
                .map(cells -> Csv.join(cells) + "\n").collect(Collectors.joining());
    }

    /** Returns the length of the table's longest line on a terminal. */
    public int width() {
        return IntStream.of(widths()).sum() + GAP.length() * (headings.size() - 1);
    }

    /** Parses all printed tables in a text into rows, whose cells are keyed by their headings. */
    public static List<Map<String, String>> read(final String text) {
        final List<Map<String, String>> rows = new ArrayList<>();
        String rule = "";
        String headings = "";
        String before = "";
        for (final String line : text.lines().toList()) {
            if (RULE.matcher(line).matches()) {
                rule = line;
                headings = before;
            } else if (line.isEmpty()) {
                rule = "";
            } else if (!rule.isEmpty()) {
                rows.add(cells(rule, headings, line));
            }
            before = line;
        }
        return rows;
    }

    private static Map<String, String> cells(final String rule, final String headings,
            final String line) {
        final Map<String, String> cells = new LinkedHashMap<>();
        for (final Matcher column = COLUMN.matcher(rule); column.find();) {
            cells.put(cell(headings, column), cell(line, column));
        }
        return cells;
    }

    private static String cell(final String line, final Matcher column) {
        return line.substring(Math.min(column.start(), line.length()),
                Math.min(column.end(), line.length())).strip();
    }

    private int[] widths() {
        final int[] widths = headings.stream().mapToInt(String::length).toArray();
        for (final List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return widths;
    }

    private static List<String> rule(final int[] widths) {
        final List<String> rule = new ArrayList<>();
        for (final int width : widths) {
            rule.add("-".repeat(width));
        }
        return rule;
    }

    private void line(final StringBuilder out, final List<String> cells, final int[] widths) {
        final StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            final String padding = " ".repeat(widths[i] - cells.get(i).length());
            line.append(i == 0 ? "" : GAP);
            line.append(rightAligned.get(i) ? padding + cells.get(i) : cells.get(i) + padding);
        }
        out.append(line.toString().stripTrailing()).append('\n');
    }
}
