package io.quorate.benchmarks.input;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses a parameter that has a fixed set of values. */
public final class ParameterLabels {
    private ParameterLabels() {
    }

    /**
     * Returns the value with the given label.
     *
     * @throws IllegalArgumentException naming the parameter and its labels if there is none
     */
    public static <T> T find(final String param, final String label, final T[] values,
            final Function<T, String> labelOf) {
        final List<String> labels = Stream.of(values).map(labelOf).toList();
        final int last = labels.size() - 1;
        if (!labels.contains(label)) {
            throw new IllegalArgumentException(param + " must be "
                    + String.join(", ", labels.subList(0, last)) + " or " + labels.get(last)
                    + ", not '" + label + "'");
        }
        return values[labels.indexOf(label)];
    }

    /** Returns {@code label} if it is one of {@code labels}, and throws as {@link #find} does. */
    public static String require(final String param, final String label, final String... labels) {
        return find(param, label, labels, Function.identity());
    }

    /** The label of a constant: {@code cold-start} for {@code COLD_START}. */
    public static String of(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
