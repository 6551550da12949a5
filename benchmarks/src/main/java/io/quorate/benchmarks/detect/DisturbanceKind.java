package io.quorate.benchmarks.detect;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Disturbances between a live leader and its detectors. All delays are one way. */
public enum DisturbanceKind {
    /** A quiet network and a process that never pauses. */
    CALM("calm", 0.1, 0.02, 0, 0, 0, 1),
    /** Delays that vary by many times their mean. */
    JITTER("jitter", 1, 10, 0, 0, 0, 1),
    /** Two frames of a hundred are lost. */
    LOSS_2("loss-2%", 0.1, 0.02, 0.02, 0, 0, 1),
    /** Ten frames of a hundred are lost. */
    LOSS_10("loss-10%", 0.1, 0.02, 0.10, 0, 0, 1),
    /** The leader pauses for 5 to 200 ms, every 20 s or so, as by garbage collection. */
    SHORT_PAUSES("pauses-200ms", 0.1, 0.02, 0, 5, 200, 1),
    /** The leader pauses for 50 ms to 2 s, every 20 s or so, as by long collections. */
    LONG_PAUSES("pauses-2s", 0.1, 0.02, 0, 50, 2000, 1),
    /** The path is ten times longer for half of the time, in spells of 10 s. */
    STEPS("steps-10x", 10, 2, 0.001, 0, 0, 10);

    private final String label;
    final double delayMs;
    final double jitterMs;                // the mean of what is added, exponentially distributed
    final double loss;
    final double pauseMsMin;
    final double pauseMsMax;
    final double step;

    DisturbanceKind(final String label, final double delayMs, final double jitterMs,
            final double loss,
            final double pauseMsMin, final double pauseMsMax, final double step) {
        this.label = label;
        this.delayMs = delayMs;
        this.jitterMs = jitterMs;
        this.loss = loss;
        this.pauseMsMin = pauseMsMin;
        this.pauseMsMax = pauseMsMax;
        this.step = step;
    }

    /** The name in tables and parameters. */
    public String label() {
        return label;
    }

    /** The disturbance of that name. */
    public static DisturbanceKind ofLabel(final String label) {
        for (final DisturbanceKind weather : values()) {
            if (weather.label.equals(label)) {
                return weather;
            }
        }
        throw new IllegalArgumentException("unknown weather '" + label + "'; choose from "
                + Stream.of(values()).map(DisturbanceKind::label)
                        .collect(Collectors.joining(", ")));
    }
}
