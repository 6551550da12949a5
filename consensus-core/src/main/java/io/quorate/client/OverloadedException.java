package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.node.Overload;

/**
 * Thrown when an overloaded leader has refused a call until its timeout, or once if the client was
 * built with {@link ClientBuilder#failOnOverload}. Nothing was executed.
 */
public final class OverloadedException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final transient Overload overload;

    OverloadedException(final Overload overload, final String where) {
        super(Outcome.OVERLOADED,
                overload + "; nothing was executed, try again with less load" + where);
        this.overload = overload;
    }

    /** Which breaker tripped, and its numbers at the last attempt; null once deserialised. */
    public Overload overload() {
        return overload;
    }
}
