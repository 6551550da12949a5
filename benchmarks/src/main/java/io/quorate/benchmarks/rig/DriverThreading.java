package io.quorate.benchmarks.rig;

/** Which thread runs a rig's media driver. */
public enum DriverThreading {
    /** The caller's thread if the members are inline; else a thread of its own that backs off. */
    AUTO("auto"),
    /** A thread of its own that only yields, and so needs a core for itself. */
    OWN("own-thread");

    private final String label;

    DriverThreading(final String label) {
        this.label = label;
    }

    /** Returns this value's name as a JMH parameter. */
    public String label() {
        return label;
    }

    /**
     * The value of that label.
     *
     * @throws IllegalArgumentException if it says neither
     */
    public static DriverThreading ofLabel(final String label) {
        return EnumParameter.of("driver", label, values(), DriverThreading::label);
    }
}
