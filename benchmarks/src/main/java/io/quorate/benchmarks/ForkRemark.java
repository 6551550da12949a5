package io.quorate.benchmarks;

import java.util.Locale;
import java.util.Optional;

/** A line by which a fork tells a finding that is not its score. A run shows it below its table. */
public final class ForkRemark {
    private static final String MARK = "# Also: ";

    private ForkRemark() {
    }

    /** Prints a remark into JMH's output. */
    @SuppressWarnings("AnnotateFormatMethod")            // its annotation is no dependency
    public static void print(final String format, final Object... arguments) {
        System.out.println(MARK + String.format(Locale.ROOT, format, arguments));
    }

    /** Returns the remark in a line of JMH's output, if it has one. */
    public static Optional<String> in(final String line) {
        final int at = line.indexOf(MARK);
        return at < 0 ? Optional.empty() : Optional.of(line.substring(at + MARK.length()));
    }
}
