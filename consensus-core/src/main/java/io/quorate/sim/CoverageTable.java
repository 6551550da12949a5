package io.quorate.sim;

import io.quorate.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats a {@link Coverage} as a table: a row for each fault, and for each {@link Part} how often
 * it was struck outside a joint configuration and within one.
 */
@Internal
public final class CoverageTable {
    private static final int NAME_WIDTH = 19;
    private static final int NUMBER_WIDTH = 6;
    private static final long MANY = 10_000;

    private final Coverage coverage;

    /** Of that coverage, as it is when it is asked for lines. */
    public CoverageTable(final Coverage coverage) {
        this.coverage = coverage;
    }

    /** The table's lines: two of headings, then one for each fault that strikes single nodes. */
    public List<String> lines() {
        final StringBuilder parts = new StringBuilder(" ".repeat(NAME_WIDTH));
        final StringBuilder phases = new StringBuilder(" ".repeat(NAME_WIDTH));
        for (final Part part : Part.values()) {
            parts.append(right(words(part), 2 * NUMBER_WIDTH + 2));
            phases.append(right("", NUMBER_WIDTH + 1)).append(right("joint", NUMBER_WIDTH + 1));
        }
        final List<String> lines = new ArrayList<>(List.of(parts.toString(), phases.toString()));
        for (final Fault fault : Fault.values()) {
            if (hasStruckOne(fault)) {
                lines.add(row(fault));
            }
        }
        return lines;
    }

    private boolean hasStruckOne(final Fault fault) {
        long struck = 0;
        for (final Part part : Part.values()) {
            struck += coverage.of(fault, part, false) + coverage.of(fault, part, true);
        }
        return struck > 0;
    }

    private String row(final Fault fault) {
        final String name = words(fault);
        final StringBuilder row = new StringBuilder(name)
                .append(" ".repeat(NAME_WIDTH - name.length()));
        for (final Part part : Part.values()) {
            row.append(right(number(coverage.of(fault, part, false)), NUMBER_WIDTH + 1))
                    .append(right(number(coverage.of(fault, part, true)), NUMBER_WIDTH + 1));
        }
        return row.toString();
    }

    private static String words(final Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Formats a count: in thousands beyond five digits, and as a dot for zero. */
    private static String number(final long count) {
        return count == 0 ? "." : count < MANY ? Long.toString(count) : count / 1000 + "k";
    }

    private static String right(final String text, final int width) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}
