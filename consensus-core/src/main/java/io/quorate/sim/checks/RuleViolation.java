package io.quorate.sim.checks;

/**
 * Reports a broken rule; the message is a sentence that says which rule and where. An error, so
 * that it passes through a node that survives exceptions of its state machine.
 */
public final class RuleViolation extends Error {
    private static final long serialVersionUID = 1L;

    RuleViolation(final String message) {
        super(message);
    }
}
