package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;

/**
 * Thrown when members answered until the call's timeout, but none led. Nothing was executed. The
 * cluster has lost its majority, or is in an election that does not end: look at its status.
 */
public final class NoLeaderException extends ClientException {
    private static final long serialVersionUID = 1L;

    NoLeaderException(final CallKind kind, final MemberTable asked) {
        super(Outcome.NOT_LEADER, "no leader was found in time for the " + kind
                + ", and nothing was executed; " + asked
                + ". Check the members' status: a majority of them must be running");
    }
}
