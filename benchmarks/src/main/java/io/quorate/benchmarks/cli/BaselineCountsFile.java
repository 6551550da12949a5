package io.quorate.benchmarks.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file of counts that others are compared with: a comment, then a name and a number a line. */
final class BaselineCountsFile {
    private BaselineCountsFile() {
    }

    static void write(final Path file, final String comment, final SortedMap<String, Long> counts)
            throws IOException {
        final List<String> lines = new ArrayList<>();
        lines.add("# " + comment);
        counts.forEach((name, count) -> lines.add(name + " = " + count));
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, lines);
    }

    static SortedMap<String, Long> read(final Path file) throws IOException {
        final SortedMap<String, Long> counts = new TreeMap<>();
        for (final String line : Files.readAllLines(file)) {
            final String[] words = line.split(" = ", -1);
            if (!line.startsWith("#") && words.length == 2 && words[1].matches("\\d{1,18}")) {
                counts.put(words[0], Long.parseLong(words[1]));
            } else if (!line.startsWith("#")) {
                throw new IOException("'" + line + "' is no name and number");
            }
        }
        return counts;
    }
}
