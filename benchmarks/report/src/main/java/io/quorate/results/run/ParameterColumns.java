package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives each parameter a column of its own in CSV, such as {@code param.heartbeat}. */
public final class ParameterColumns {
    private static final String PREFIX = "param.";

    private ParameterColumns() {
    }

    /**
     * Returns a table with these columns added at its right.
     *
     * @param lines  its header and its rows
     * @param rows   the parameters of each row
     */
    public static String added(final List<String> lines,
            final List<? extends Map<String, String>> rows) {
        final List<String> names =
                rows.stream().flatMap(row -> row.keySet().stream()).distinct().sorted().toList();
        final StringBuilder text =
                new StringBuilder(line(lines.get(0), names.stream().map(name -> PREFIX + name)));
        IntStream.range(0, rows.size()).forEach(i -> text.append(line(lines.get(i + 1),
                names.stream().map(name -> rows.get(i).getOrDefault(name, "")))));
        return text.toString();
    }

    private static String line(final String start, final Stream<String> more) {
        final List<String> cells = more.toList();
        return start + (cells.isEmpty() ? "" : "," + Csv.join(cells)) + "\n";
    }

    /** Adds the columns to a file that has the column {@code params}, if that file exists. */
    static void addTo(final Path file) throws IOException {
        if (Files.exists(file)) {
            final List<String> lines = Files.readAllLines(file);
            final int column = Csv.split(lines.get(0)).indexOf("params");
            AtomicFileWriter.replace(file, added(lines, lines.stream().skip(1)
                    .map(line -> TrialCsvFormat.params(Csv.split(line).get(0),
                            Csv.split(line).get(column))).toList()));
        }
    }
}
