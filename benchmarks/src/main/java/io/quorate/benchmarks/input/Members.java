package io.quorate.benchmarks.input;

/** What a benchmark's members are. That decides where it can run, and which settings it takes. */
public enum Members {
    /** The benchmark declares nothing, and checks its own parameters. */
    UNKNOWN,
    /** There is no cluster: it measures a part, or the machine. */
    NONE,
    /** Members of a rig in the fork's JVM, which share a media driver. */
    RIG,
    /** Whole nodes in the fork's JVM. */
    NODES,
    /** Processes that the fork starts, which may be on other hosts. */
    PROCESSES,
    /** Members in virtual time. */
    SIMULATED,
    /** A cluster that is already running. */
    RUNNING;

    /** Returns whether the benchmark starts members, and so can give them settings. */
    public boolean takeSettings() {
        return this == RIG || this == NODES || this == PROCESSES || this == SIMULATED;
    }

    /** Returns whether the members run outside the fork's JVM. */
    public boolean areProcesses() {
        return this == PROCESSES || this == RUNNING;
    }
}
