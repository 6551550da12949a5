package io.quorate.internal.sim.coverage;

import io.quorate.sim.Coverage;
import io.quorate.sim.Fault;
import io.quorate.sim.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a {@link Coverage} as a table: a row for each fault, and for each {@link Part} how often
 * it was struck outside a joint configuration and within one.
 */
public final class CoverageTable {
    private static final long MANY = 10_000;

    private final Coverage coverage;

    /** Of that coverage, as it is when it is asked for lines. */
    public CoverageTable(final Coverage coverage) {
        this.coverage = coverage;
    }

    /** The table's lines: two of headings, then one for each fault that strikes single nodes. */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>(List.of(
                row("", part -> String.format(Locale.ROOT, "%14s", words(part))),
                row("", part -> cells("", "joint"))));
        Stream.of(Fault.values()).filter(this::hasStruckOne)
                .forEach(fault -> lines.add(row(words(fault), part -> cells(
                        number(coverage.of(fault, part, false)),
                        number(coverage.of(fault, part, true))))));
        return lines;
    }

    private boolean hasStruckOne(final Fault fault) {
        return Stream.of(Part.values()).anyMatch(
                part -> coverage.of(fault, part, false) + coverage.of(fault, part, true) > 0);
    }

    private static String row(final String name, final Function<Part, String> columns) {
        return String.format(Locale.ROOT, "%-19s", name)
                + Stream.of(Part.values()).map(columns).collect(Collectors.joining());
    }

    private static String cells(final String outside, final String within) {
        return String.format(Locale.ROOT, "%7s%7s", outside, within);
    }

    public static String words(final Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Formats a count: a dot for zero, and in thousands if it has more than five digits. */
    private static String number(final long count) {
        return count == 0 ? "." : count < MANY ? Long.toString(count) : count / 1000 + "k";
    }
}
