package io.quorate.typed;

import io.quorate.port.CommandValidator;
import org.agrona.DirectBuffer;

/** Tells the leader, and clients that ask, whether this member could execute a typed command. */
final class TypedCommandValidator implements CommandValidator {
    private final HandlerTable commands;
    private final Class<?> machine;
    private Versions versions;                           // null without a node

    TypedCommandValidator(final HandlerTable commands, final Class<?> machine) {
        this.commands = commands;
        this.machine = machine;
    }

    @Override
    public void useVersions(final Versions known) {
        versions = known;
    }

    /** Whether the state that is applied so far includes the upgrade to format 2. */
    boolean isUpgraded() {
        return versions != null && versions.applied() >= Encoding.COMPLETE_SINCE;
    }

    /** The encoding of a snapshot that begins now. Without a node, as in a test, none is old. */
    Encoding ofSnapshots() {
        if (versions == null) {
            return Encoding.DIRECT;
        }
        return isUpgraded() ? Encoding.COMPLETE : Encoding.OLD_SNAPSHOT;
    }

    @Override
    public String refusalOf(final DirectBuffer command, final int offset, final int length) {
        final RequestFormat request = RequestFormat.read(command, offset, length);
        if (request == null || request.isCheck()) {
            return null;                         // for a wrapper; or all members answer it alike
        } else if (request.isComplete() && versions.appended() < Encoding.COMPLETE_SINCE) {
            return "nothing was executed: " + Encoding.needsUpgrade(request.name()).getMessage();
        }
        return check(request).error();
    }

    /** Answers a client's check. */
    ResponseFormat.Check answer(final RequestFormat request) {
        if (versions == null) {
            Warnings.once(machine.getName() + " is wrapped in a state machine that does not pass"
                    + " on ability(), so it keeps the old format of typed commands; let the wrapper"
                    + " extend ForwardingStateMachine");
        }
        return check(request);
    }

    private ResponseFormat.Check check(final RequestFormat request) {
        final int format = isUpgraded() ? 2 : 1;
        try {
            if (request.isProbe()) {
                return new ResponseFormat.Check(null, format, "", "");
            }
            final Class<?> handled = commands.check(request);
            return new ResponseFormat.Check(null, format, handled.getName(),
                    TypeDigest.of(handled));
        } catch (final CodecException e) {
            return new ResponseFormat.Check("nothing was executed: " + e.getMessage(), format, "",
                    "");
        }
    }
}
