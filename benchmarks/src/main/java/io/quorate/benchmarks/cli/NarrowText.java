package io.quorate.benchmarks.cli;

import io.quorate.results.view.PivotTables;
import java.io.PrintWriter;
import java.nio.file.Path;

/** Prints for a terminal of 100 columns. */
final class NarrowText {
    private NarrowText() {
    }

    /** Prints a text after a label, in as many lines as it needs. */
    static void print(final PrintWriter out, final String label, final String text) {
        out.print(PivotTables.wrapped(label, text));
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
