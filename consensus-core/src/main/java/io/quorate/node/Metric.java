package io.quorate.node;

import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** One measurement of a member, with all that a monitoring system must know of it. Any thread. */
public final class Metric {
    /** How the values of a metric behave. */
    public enum Kind {
        /** A value of this moment, which may fall. */
        GAUGE,
        /** A sum that only rises, until the member is started again. */
        COUNTER,
        /** A sum of seconds, and the number of measurements in it. */
        TIMER
    }

    private final Kind kind;
    private final String name;
    private final String unit;
    private final String description;
    private final Map<String, String> tags;
    private final DoubleSupplier value;
    private final LongSupplier count;

    /**
     * Creates a metric that reads its value and its count from these suppliers.
     *
     * @hidden
     */
    public Metric(final Kind kind, final String name, final String unit, final String description,
            final Map<String, String> tags, final DoubleSupplier value, final LongSupplier count) {
        this.kind = kind;
        this.name = name;
        this.unit = unit;
        this.description = description;
        this.tags = Map.copyOf(tags);
        this.value = value;
        this.count = count;
    }

    /** Whether it is a gauge, a counter or a timer. */
    public Kind kind() {
        return kind;
    }

    /** Its name, such as {@code quorate.follower.lag}. */
    public String name() {
        return name;
    }

    /** Returns the metric's unit, such as {@code bytes}; empty for a plain number. */
    public String unit() {
        return unit;
    }

    /** What it measures, in a sentence. */
    public String description() {
        return description;
    }

    /**
     * Returns the tag, if any, that distinguishes this metric from the member's others of the same
     * name.
     */
    public Map<String, String> tags() {
        return tags;
    }

    /** Its value now; NaN if this member cannot know it. */
    public double value() {
        return value.getAsDouble();
    }

    /** How many times a timer has measured; 0 for other kinds. */
    public long count() {
        return count.getAsLong();
    }

    @Override
    public String toString() {
        return name + (tags.isEmpty() ? "" : tags) + " = " + value();
    }
}
