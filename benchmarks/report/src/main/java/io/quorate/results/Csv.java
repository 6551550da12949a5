package io.quorate.results;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;
import tools.jackson.dataformat.csv.CsvWriteFeature;

/** One line of comma-separated values after RFC 4180; a cell holds no line break. */
public final class Csv {
    private static final CsvMapper MAPPER =
            CsvMapper.builder().enable(CsvWriteFeature.STRICT_CHECK_FOR_QUOTING).build();

    private Csv() {
    }

    /** Joins cells into a line without a line break; quotes only cells that need it. */
    public static String join(final List<String> cells) {
        if (cells.stream().anyMatch(cell -> cell.contains("\n") || cell.contains("\r"))) {
            throw new IllegalArgumentException("a CSV cell must not contain a line break: "
                    + cells);
        }
        return MAPPER.writer(CsvSchema.emptySchema().withLineSeparator(""))
                .writeValueAsString(cells);
    }

    /** Splits a line into cells; throws an {@link IllegalArgumentException} if it is no CSV. */
    public static List<String> split(final String line) {
        try {
            return line.isEmpty() ? List.of("") : List.of(MAPPER.readValue(line, String[].class));
        } catch (final JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /** Reads lines, of which the first names the columns. */
    public static List<Map<String, String>> read(final String text) {
        final List<List<String>> lines = text.lines().map(Csv::split).toList();
        return lines.stream().skip(1).map(cells -> IntStream.range(0, lines.getFirst().size())
                .boxed().collect(Collectors.toMap(lines.getFirst()::get,
                        i -> i < cells.size() ? cells.get(i) : ""))).toList();
    }
}
