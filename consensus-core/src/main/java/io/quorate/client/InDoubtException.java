package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;

/**
 * Thrown when nothing proves whether a call was executed: its leader was lost, or no answer came in
 * time. Look at the state before you submit the command again.
 */
public final class InDoubtException extends ClientException {
    private static final long serialVersionUID = 1L;

    InDoubtException(final CallKind kind, final MemberTable asked) {
        super(Outcome.INDETERMINATE, "the " + kind + " may or may not have been executed; "
                + kind.remedyInDoubt + "; " + asked);
    }
}
