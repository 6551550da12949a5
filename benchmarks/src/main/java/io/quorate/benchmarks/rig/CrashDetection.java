package io.quorate.benchmarks.rig;

/** How a rig's members notice that another member's process has ended. */
public enum CrashDetection {
    /** By their failure detector alone. */
    TIMEOUT("timeout"),
    /** Also by a TCP link, which a crash closes at once, as a kernel does for a dead process. */
    CONNECTION("connection");

    private final String label;

    CrashDetection(final String label) {
        this.label = label;
    }

    /** Returns this value's name as a JMH parameter. */
    public String label() {
        return label;
    }

    static CrashDetection ofLabel(final String label) {
        return EnumParameter.of("evidence", label, values(), CrashDetection::label);
    }
}
