package io.quorate.internal.sim.events;

import java.util.Locale;

/**
 * Reports a broken rule; the message is a sentence that says which rule and where. An error, so
 * that it passes through a node that survives exceptions of its state machine.
 */
public final class RuleViolation extends Error {
    private static final long serialVersionUID = 1L;

    /** Each {} in the sentence is replaced by a detail. */
    public RuleViolation(final String sentence, final Object... details) {
        super(String.format(Locale.ROOT, sentence.replace("%", "%%").replace("{}", "%s"), details));
    }
}
