package io.quorate.results.run;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a parameter as a number, such as a plot needs for its axis.
 *
 * @param unit {@code ms} for any duration, {@code bytes} for any size, and else empty
 */
public record Quantity(BigDecimal amount, String unit) {
    /** The unit of all durations. */
    public static final String MILLISECONDS = "ms";

    private static final Pattern TEXT = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?) ?([A-Za-z]*)");
    private static final Map<String, String> MILLIS = Map.of("ns", "0.000001", "us", "0.001",
            "ms", "1", "s", "1000", "m", "60000", "min", "60000", "h", "3600000");
    private static final Map<String, Integer> BYTES =
            Map.of("B", 1, "KiB", 1 << 10, "MiB", 1 << 20, "GiB", 1 << 30);

    /** Reads a number with one of the units of a member's file, or none; empty for other text. */
    public static Optional<Quantity> of(final String text) {
        final Matcher parts = TEXT.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        final BigDecimal number = new BigDecimal(parts.group(1));
        final String unit = parts.group(2);
        if (MILLIS.containsKey(unit)) {
            return Optional.of(
                    new Quantity(number.multiply(new BigDecimal(MILLIS.get(unit))), MILLISECONDS));
        }
        if (BYTES.containsKey(unit)) {
            return Optional.of(
                    new Quantity(number.multiply(BigDecimal.valueOf(BYTES.get(unit))), "bytes"));
        }
        return unit.isEmpty() ? Optional.of(new Quantity(number, "")) : Optional.empty();
    }

    /** Returns the milliseconds of a duration, or of a range's beginning; 0 for a word. */
    public static double millis(final String text) {
        return of(text.replaceFirst("\\.\\..*", "")).map(time -> time.amount.doubleValue())
                .orElse(0.0);
    }

    /** Formats a duration as a whole number of the largest unit up to seconds. */
    @Override
    public String toString() {
        final BigDecimal plain = amount.stripTrailingZeros();
        if (!unit.equals(MILLISECONDS) || plain.signum() == 0) {
            return plain.toPlainString() + (unit.equals("bytes") ? "B" : "");
        }
        return plain.scale() > 3 ? plain.movePointRight(6).toBigInteger() + "ns"
                : plain.scale() > 0 ? plain.movePointRight(3).toBigInteger() + "us"
                : plain.scale() > -3 ? plain.toBigInteger() + "ms"
                : plain.movePointLeft(3).toBigInteger() + "s";
    }
}
