package io.quorate.typed;

import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.raft.ExecutionComparison;
import io.quorate.internal.typed.TypedErrors;
import io.quorate.port.StateMachine;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;

/** Tells the leader, and clients that ask, whether this member could execute a typed command. */
final class TypedCommandValidator implements CommandValidator {
    private static final int FORMAT_2_VERSION = 6;       // the wire version that brought it
    private static final int REFUSAL_MAX = 1_000;        // characters in the log

    private final HandlerTable commands;
    private final HandlerTable queries;
    private final Class<?> machine;
    private boolean isAsked;
    private IntSupplier appliedVersion;                  // null without a node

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
    public void onStart(final IntSupplier version, final boolean asked) {
        isAsked = asked;
        appliedVersion = version;
    }

    @Override
    public String refusalOf(final DirectBuffer command, final int offset, final int length) {
        final RequestFormat request = RequestFormat.read(command, offset, length);
        if (request == null || request.isCheck()) {
            return TypedErrors.NOT_TYPED;
        }
        return check(request).error();
    }

    /** Whether a leader like this member would have refused untyped bytes at the present entry. */
    boolean hasKeptOutUntyped() {
        return isAsked && appliedVersion.getAsInt() >= ExecutionComparison.FIRST_VERSION;
    }

    @Override
    public byte[] standInFor(final DirectBuffer command, final int offset, final int length,
            final String refusal) {
        return RequestFormat.probe(refusal.substring(0, Math.min(refusal.length(), REFUSAL_MAX)));
    }

    /** Answers a client's check. */
    ResponseFormat.Check answer(final RequestFormat request) {
        if (appliedVersion == null) {
            return new ResponseFormat.Check("nothing was executed, because " + machine.getName()
                    + " is wrapped in a state machine that does not forward ability(); make the"
                    + " wrapper extend ForwardingStateMachine, and wrap only one state machine",
                    format(), "", "");
        }
        return check(request);
    }

    /**
     * A client of the last release sends the format that a check reports. Until the upgrade, a
     * leader of that release would refuse format 2.
     */
    private int format() {
        return appliedVersion != null && appliedVersion.getAsInt() >= FORMAT_2_VERSION ? 2 : 1;
    }

    private ResponseFormat.Check check(final RequestFormat request) {
        final int format = format() + (isAsked ? 0 : ResponseFormat.Check.UNVALIDATED);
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
