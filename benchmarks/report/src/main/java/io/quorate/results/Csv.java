package io.quorate.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One line of comma-separated values after RFC 4180; a cell holds no line break. */
public final class Csv {
    private Csv() {
    }

    /** Joins cells into a line without a line break; quotes only cells that need it. */
    public static String join(final List<String> cells) {
        return cells.stream().map(Csv::quoted).collect(Collectors.joining(","));
    }

    private static String quoted(final String cell) {
        if (cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0) {
            throw new IllegalArgumentException("a CSV cell must not contain a line break: " + cell);
        }
        final boolean plain = cell.indexOf(',') < 0 && cell.indexOf('"') < 0;
        return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    /**
     * Splits a line into cells; an unclosed quote ends with the line and leaves too few cells.
     */
    public static List<String> split(final String line) {
        final List<String> cells = new ArrayList<>();
        final StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < line.length(); i++) {
            final char c = line.charAt(i);
            if (c == '"' && quoted && i + 1 < line.length() && line.charAt(i + 1) == '"') {
                cell.append(c);
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                cells.add(cell.toString());
                cell.setLength(0);
            } else {
                cell.append(c);
            }
        }
        cells.add(cell.toString());
        return cells;
    }

    /** Reads lines, of which the first names the columns. */
    public static List<Map<String, String>> read(final String text) {
        final List<List<String>> lines = text.lines().map(Csv::split).toList();
        return lines.stream().skip(1).map(cells -> IntStream.range(0, lines.getFirst().size())
                .boxed().collect(Collectors.toMap(lines.getFirst()::get,
                        i -> i < cells.size() ? cells.get(i) : ""))).toList();
    }
}
