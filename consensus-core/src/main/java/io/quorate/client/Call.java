package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Breaker;
import io.quorate.node.Outcome;
import io.quorate.node.Overload;
import io.quorate.node.Reply;
import io.quorate.wire.ClientReply;
import java.util.Deque;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One call, from its submission to its one answer, with what is known of its attempts. A call of a
 * pool is reused after {@link #release}.
 */
final class Call {
    /** The index in a refusal for overload that this client has made itself. */
    static final long OF_CLIENT = -1;

    private static final ClientReply NO_REPLY = ClientReply.allocated();
    private static final ClientReply OWN_OVERLOAD = ownOverload();

    /**
     * Whether the command may have been executed. An attempt that was not refused may be executed
     * at any later time, whatever happens to the attempts after it.
     * <pre>
     *                  sent                    sent again
     *   NOT_EXECUTED ──────► AWAITS_ANSWER ──────────────► IN_DOUBT
     *        ▲                     │   │                      ▲
     *        └──── refused ────────┘   └──── INDETERMINATE ───┘
     * </pre>
     */
    private enum Execution {
        /** Nothing was sent, or each attempt was refused before the next was sent. */
        NOT_EXECUTED,
        /** The newest attempt has no answer yet, and each one before it was refused. */
        AWAITS_ANSWER,
        /** An attempt was neither answered nor refused; refusals of later ones prove nothing. */
        IN_DOUBT
    }

    /** Receives the one answer. */
    @FunctionalInterface
    interface ResultHandler {
        /** Receives a call's result. The reply is valid only during the call; it may be empty. */
        void onResult(Call call, Outcome outcome, ClientReply reply);
    }

    private final ResultHandler handler;
    private final Deque<Call> pool;      // null if it is used once
    /** The command or query: {@link #length} bytes from 0 on. */
    final UnsafeBuffer body;
    int length;
    final CallKind kind;
    final int level;
    long deadlineNs;
    /** The submitter's id of a call from a pool. */
    long correlationId;
    /** The reply of each member to one of the {@link BroadcastQueries}; null for other calls. */
    Map<Integer, Reply> answers;
    private Execution execution = Execution.NOT_EXECUTED;
    private int attempts;
    /** The round in which it was sent last. */
    long round;
    long sentNs;
    boolean isDone;
    private ClientReply overload;        // the last refusal for overload

    /** A call that is used once; its bytes are not copied. */
    Call(final CallKind kind, final int level, final byte[] bytes, final long deadlineNs,
            final ResultHandler handler) {
        this.kind = kind;
        this.level = level;
        body = new UnsafeBuffer(bytes);
        length = bytes.length;
        this.deadlineNs = deadlineNs;
        this.handler = handler;
        pool = null;
    }

    /** A call of a pool; {@link #begin} gives it a command. */
    Call(final Deque<Call> pool, final ResultHandler handler) {
        kind = CallKind.COMMAND;
        level = 0;
        body = new UnsafeBuffer(new byte[0]);
        this.handler = handler;
        this.pool = pool;
    }

    /** Resets this call for a new command, and copies the command. The caller sets the deadline. */
    Call begin(final long correlation, final DirectBuffer bytes, final int offset,
            final int bytesLength) {
        correlationId = correlation;
        forgetAttempts();
        isDone = false;
        overload = null;
        length = bytesLength;
        if (body.capacity() < bytesLength) {
            body.wrap(new byte[bytesLength]);
        }
        body.putBytes(0, bytes, offset, bytesLength);
        return this;
    }

    /** Whether it is a command that overtakes the calls which are not yet sent. */
    boolean isUrgent() {
        return kind == CallKind.URGENT;
    }

    // ---- attempts -------------------------------------------------------------------------------

    /** Records that an attempt was sent. */
    void sent(final long nowNs) {
        sentNs = nowNs;
        attempts++;
        execution = execution == Execution.NOT_EXECUTED
                ? Execution.AWAITS_ANSWER : Execution.IN_DOUBT;
    }

    /**
     * Records a reply that does not confirm the newest attempt. The call then counts as not
     * executed if the reply is a refusal, else as in doubt.
     */
    void onNoResult(final Outcome outcome) {
        if (execution == Execution.AWAITS_ANSWER) {
            execution = isRefusal(outcome) ? Execution.NOT_EXECUTED : Execution.IN_DOUBT;
        }
    }

    /**
     * Treats the next attempt as the first. Call it when earlier attempts can no longer be
     * executed, or when executing them is harmless.
     */
    void forgetAttempts() {
        attempts = 0;
        execution = Execution.NOT_EXECUTED;
    }

    boolean wasSent() {
        return attempts > 0;
    }

    /** Whether it is proven that no attempt was executed or ever will be. */
    boolean isNotExecuted() {
        return execution == Execution.NOT_EXECUTED;
    }

    /** Whether the newest attempt is unanswered, and no earlier attempt may have been executed. */
    boolean awaitsAnswer() {
        return execution == Execution.AWAITS_ANSWER;
    }

    /**
     * Returns whether an outcome proves that the attempt was not executed and never will be.
     * {@code INDETERMINATE} and {@code STOPPED} do not, as the member may have accepted the
     * command.
     */
    static boolean isRefusal(final Outcome outcome) {
        return switch (outcome) {
            case NOT_LEADER, BACK_PRESSURED, OVERLOADED, TOO_LARGE, UNSUPPORTED, OUT_OF_SEQUENCE,
                    SESSION_EXPIRED, REFUSED -> true;
            default -> false;
        };
    }

    // ---- answer ---------------------------------------------------------------------------------

    void done(final Outcome outcome) {
        done(outcome, NO_REPLY);
    }

    /**
     * Ends the call and invokes its handler. An exception from the handler is reported, not thrown,
     * so that other calls still end.
     */
    void done(final Outcome outcome, final ClientReply reply) {
        isDone = true;
        try {
            handler.onResult(this, outcome, reply);
        } catch (final RuntimeException | Error thrown) {
            ClientAgent.report(thrown);
        }
    }

    /**
     * Ends the call with {@code refusal}. If an earlier attempt may have been executed, ends it as
     * {@link Outcome#INDETERMINATE} instead.
     */
    void fail(final Outcome refusal, final ClientReply reply) {
        if (isNotExecuted()) {
            done(refusal, reply);
        } else {
            done(Outcome.INDETERMINATE);
        }
    }

    /** Keeps the details of an overload refusal, for {@link #giveUp}. */
    void overloaded(final ClientReply reply) {
        overload = new ClientReply().fill(reply.outcome(), 0, 0, 0, reply.buffer(),
                ClientReply.bodyOffset(), reply.bodyLength());
    }

    /**
     * Ends an unanswered call, as in doubt if it may have been executed. Otherwise its outcome is
     * an earlier overload refusal, or else {@code ifNotExecuted}.
     */
    void giveUp(final Outcome ifNotExecuted) {
        if (isDone) {
            return;
        }
        if (isNotExecuted() && overload != null) {
            done(Outcome.OVERLOADED, overload);
        } else {
            done(isNotExecuted() ? ifNotExecuted : Outcome.INDETERMINATE);
        }
    }

    /** Ends a call that this client will not send again, as the cluster cannot keep up. */
    void giveUpAsOverloaded() {
        if (overload == null) {
            overload = OWN_OVERLOAD;
        }
        giveUp(Outcome.OVERLOADED);
    }

    private static ClientReply ownOverload() {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Overload.LENGTH]);
        Overload.write(body, Breaker.BACKLOG, 0, 0, 0);
        return new ClientReply().fill(Outcome.OVERLOADED.code(), 0, 0, OF_CLIENT, body, 0,
                Overload.LENGTH);
    }

    /** Returns the call to its pool, if it has one. */
    void release() {
        if (pool != null) {
            pool.push(this);
        }
    }
}
