package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;

/**
 * Thrown when no member answered until the call's timeout. Nothing was executed. The members are
 * down, or the client has other addresses, ids or another {@code cluster.id} than they have, or
 * no key that they list.
 */
public final class NobodyAnsweredException extends ClientException {
    private static final long serialVersionUID = 1L;

    NobodyAnsweredException(final CallKind kind, final MemberTable asked) {
        super(Outcome.NOT_LEADER, "nobody answered the " + kind + ", and nothing was executed; "
                + asked + ". Check that the members are running, and that they have these ids and"
                + " addresses, and this client's cluster.id and number of shards; with security,"
                + " check that they and this client list each other's keys");
    }
}
