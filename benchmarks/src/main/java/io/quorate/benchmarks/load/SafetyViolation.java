package io.quorate.benchmarks.load;

/** Thrown when a measurement finds that the cluster broke one of Raft's safety properties. */
public final class SafetyViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public SafetyViolation(final String what) {
        super(what);
    }
}
