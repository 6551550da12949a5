package io.quorate.sim;

import io.quorate.internal.sim.events.RuleViolation;
import java.util.List;

/**
 * A simulation has seen a rule broken. The message says which, with the seed, one command that
 * replays it, and what happened just before.
 */
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String INDENT = System.lineSeparator() + "  ";

    private final long seed;
    private final String sentence;

    /** {@code thrown} is a broken rule, or an exception that has ended the run. */
    SimulationFailure(final long seed, final Throwable thrown, final String replay,
            final String conditions, final List<String> trace) {
        super("seed " + seed + ": " + sentenceOf(thrown) + INDENT + "replay: " + replay + INDENT
                + conditions + INDENT + String.join(INDENT, trace),
                thrown instanceof RuleViolation ? null : thrown);
        this.seed = seed;
        sentence = sentenceOf(thrown);
    }

    private static String sentenceOf(final Throwable thrown) {
        return thrown instanceof RuleViolation ? thrown.getMessage()
                : String.valueOf(thrown.getCause() == null ? thrown : thrown.getCause());
    }

    /** The seed that reproduces the failure. */
    public long seed() {
        return seed;
    }

    /** Returns a sentence that tells which rule was broken, where and by which node. */
    public String sentence() {
        return sentence;
    }
}
