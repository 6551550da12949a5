package io.quorate.benchmarks.cli;

import java.io.PrintWriter;
import java.nio.file.Path;

/** Prints for a terminal of 100 columns. */
final class NarrowText {
    static final int COLUMNS = 100;

    private NarrowText() {
    }

    /** Prints a text after a label, in as many lines as it needs. */
    static void print(final PrintWriter out, final String label, final String text) {
        final StringBuilder line = new StringBuilder(label);
        for (final String word : text.split(" ", -1)) {
            if (line.length() > label.length() && line.length() + word.length() > COLUMNS) {
                out.println(line.toString().stripTrailing());
                line.replace(0, line.length(), " ".repeat(label.length()));
            }
            line.append(word).append(' ');
        }
        out.println(line.toString().stripTrailing());
        out.flush();
    }

    static void note(final PrintWriter out, final String sentence) {
        print(out, "note: ", sentence);
    }

    /** Returns a path as it is typed in the working directory. */
    static Path shortened(final Path path) {
        final Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) && here.getParent() != null ? here.relativize(path) : path;
    }
}
