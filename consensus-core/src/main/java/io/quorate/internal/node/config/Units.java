package io.quorate.internal.node.config;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints the durations and sizes of files and options: a whole number and its unit. */
public final class Units {
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,18})\\s*([A-Za-z]+)");
    private static final List<Unit> DURATIONS = List.of(new Unit("h", 3_600_000_000_000L),
            new Unit("min", 60_000_000_000L), new Unit("m", 60_000_000_000L),
            new Unit("s", 1_000_000_000), new Unit("ms", 1_000_000), new Unit("us", 1_000),
            new Unit("ns", 1));
    private static final List<Unit> SIZES = List.of(new Unit("GiB", 1 << 30),
            new Unit("MiB", 1 << 20), new Unit("KiB", 1 << 10), new Unit("B", 1));

    /** A unit, and how many of the smallest one it has. The first that fits is printed. */
    private record Unit(String name, long factor) {
    }

    private Units() {
    }

    /**
     * Parses a duration to nanoseconds; {@code 0} needs no unit.
     *
     * @throws IllegalArgumentException whose message completes a sentence that begins with the key
     */
    public static long parseDuration(final String text) {
        return text.equals("0") ? 0
                : parse(text, DURATIONS, "ns, us, ms, s, min or h, such as 50ms or 2min");
    }

    /**
     * Parses a size to bytes.
     *
     * @throws IllegalArgumentException whose message completes a sentence that begins with the key
     */
    public static long parseSize(final String text) {
        return parse(text, SIZES, "B, KiB, MiB or GiB, such as 64MiB");
    }

    private static long parse(final String text, final List<Unit> units, final String choices) {
        final Matcher quantity = QUANTITY.matcher(text);
        for (final Unit unit : units) {
            if (quantity.matches() && unit.name.equals(quantity.group(2))) {
                try {
                    return Math.multiplyExact(Long.parseLong(quantity.group(1)), unit.factor);
                } catch (final ArithmeticException e) {
                    throw new IllegalArgumentException("is too large a number", e);
                }
            }
        }
        throw new IllegalArgumentException("must be a whole number with a unit of " + choices);
    }

    /** The shortest exact text of a duration in nanoseconds. */
    public static String duration(final long ns) {
        return ns == 0 ? "0" : print(ns, DURATIONS);
    }

    /** The shortest exact text of a size in bytes. */
    public static String size(final long bytes) {
        return bytes == 0 ? "0B" : print(bytes, SIZES);
    }

    private static String print(final long value, final List<Unit> units) {
        int largest = 0;
        while (value % units.get(largest).factor != 0) {
            largest++;
        }
        return value / units.get(largest).factor + units.get(largest).name;
    }
}
