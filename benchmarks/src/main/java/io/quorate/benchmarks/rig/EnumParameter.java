package io.quorate.benchmarks.rig;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses a JMH parameter that has a fixed set of values. */
final class EnumParameter {
    private EnumParameter() {
    }

    /**
     * Returns the value with the given label; the error for an unknown label names {@code param}.
     *
     * @throws IllegalArgumentException naming the parameter and its words if there is none
     */
    static <T> T of(final String param, final String label, final T[] values,
            final Function<T, String> labelOf) {
        return Stream.of(values).filter(value -> labelOf.apply(value).equals(label)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(param + " must be "
                        + Stream.of(values).map(labelOf).collect(Collectors.joining(" or "))
                        + ", not '" + label + "'"));
    }
}
