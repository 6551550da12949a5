package io.quorate.typed;

import io.quorate.port.CommandValidator;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;

/** Tells the leader, and clients that ask, whether this member could execute a typed command. */
final class TypedCommandValidator implements CommandValidator {
    private static final int REFUSAL_MAX = 1_000;        // characters in the log

    private final HandlerTable commands;
    private final HandlerTable queries;
    private final Class<?> machine;
    private boolean isAsked;
    private Versions versions;                           // null without a node

    TypedCommandValidator(final HandlerTable commands, final HandlerTable queries,
            final Class<?> machine) {
        this.queries = queries;
        this.commands = commands;
        this.machine = machine;
    }

    @Override
    public boolean belongsTo(final StateMachine other) {
        return other instanceof TypedStateMachine;
    }

    @Override
    public void onStart(final Versions known, final boolean asked) {
        if (!asked) {
            Warnings.once("a wrapper may change the commands of " + machine.getName() + ", so the"
                    + " leader cannot refuse a command that would stop the members; if the wrapper"
                    + " forwards commands unchanged, make its changesCommands() return false");
        }
        isAsked = asked;
        versions = known;
    }

    /** Whether the state that is applied so far includes the upgrade to format 2. */
    boolean isUpgraded() {
        return versions != null && versions.applied() >= Encoding.COMPLETE_SINCE;
    }

    /** The encoding of a snapshot that begins now. Without a node, it refuses nothing. */
    Encoding ofSnapshots() {
        if (versions == null) {
            return Encoding.OLD_REPLY;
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

    @Override
    public byte[] standInFor(final DirectBuffer command, final int offset, final int length,
            final String refusal) {
        return RequestFormat.probe(refusal.substring(0, Math.min(refusal.length(), REFUSAL_MAX)));
    }

    /** Answers a client's check. */
    ResponseFormat.Check answer(final RequestFormat request) {
        if (versions == null) {
            Warnings.once(machine.getName() + " is wrapped in a state machine that does not forward"
                    + " ability(), so it keeps the old format of typed commands; make the wrapper"
                    + " extend ForwardingStateMachine and wrap only one state machine");
        }
        return check(request);
    }

    private ResponseFormat.Check check(final RequestFormat request) {
        final int format =
                (isUpgraded() ? 2 : 1) + (isAsked ? 0 : ResponseFormat.Check.UNVALIDATED);
        try {
            if (request.isProbe()) {
                return new ResponseFormat.Check(null, format, queries.classNamed(request.text()),
                        "");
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
