package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.node.Overload;

/**
 * Thrown when a client has more calls than the cluster can answer in time. Also thrown when an
 * overloaded leader has refused a call until its timeout, or once if the client was built with
 * {@link ClientBuilder#failOnOverload}. Nothing was executed.
 */
public final class OverloadedException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final transient Overload overload;

    OverloadedException(final Overload overload, final String reason, final String where) {
        super(Outcome.OVERLOADED,
                reason + "; nothing was executed, try again with less load" + where);
        this.overload = overload;
    }

    /**
     * Which breaker tripped, and its numbers at the last attempt; null once deserialised. A refusal
     * by the client itself names the backlog, without numbers.
     */
    public Overload overload() {
        return overload;
    }
}
