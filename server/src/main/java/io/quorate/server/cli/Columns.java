package io.quorate.server.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints a table in columns that are as wide as their widest cell. Rows may end early. */
public final class Columns {
    private static final String GAP = "  ";

    private final List<String[]> rows = new ArrayList<>();
    private final int[] widths;

    public Columns(final Object... heads) {
        widths = new int[heads.length];
        row(heads);
    }

    /** Adds a row with at most as many cells as there are headings; escapes control codes. */
    public void row(final Object... words) {
        final String[] cells = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            final String text = words[i].toString();
            cells[i] = text.codePoints().anyMatch(Printable::isUnsafe) ? Printable.line(text)
                    : text;
            widths[i] = Math.max(widths[i], cells[i].length());
        }
        rows.add(cells);
    }

    public void print(final PrintWriter out) {
        for (final String[] row : rows) {
            final StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.length; i++) {
                final String word = row[i];
                line.append(word).append(" ".repeat(widths[i] - word.length())).append(GAP);
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
