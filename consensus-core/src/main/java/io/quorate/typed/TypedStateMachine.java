package io.quorate.typed;

import io.quorate.internal.abilities.ValuedReplies;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.typed.TypedErrors;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.WaitingStateMachine;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A state machine whose commands, queries and replies are objects. Its constructor names a handler
 * for each. All rules and optional interfaces of {@link StateMachine} apply.
 * <pre>
 *   Counter() {
 *       super(Codec.records());
 *       onCommand(Add.class, this::apply);
 *       onQuery(Get.class, get -&gt; count);
 *       onSnapshot(Long.class, () -&gt; count, saved -&gt; count = saved);
 *   }
 * </pre>
 * A command that the leader cannot decode fails, and stays out of the log. A committed command
 * that this member cannot decode stops it, because the other members may have executed it. So
 * keep the handlers of all commands that were ever sent.
 *
 * <p>Each of the three methods above throws a {@link CodecException} if {@link Codec#records}
 * cannot store one of its types.
 */
public abstract class TypedStateMachine implements StateMachine {
    /** Bytes that an error leaves free for what a wrapper adds to the reply. */
    private static final int TAIL_ROOM = 48;

    /**
     * Handles the commands or queries of one class.
     *
     * @param <C> that class
     * @param <R> the type of its reply
     */
    @FunctionalInterface
    public interface Handler<C, R> {
        /**
         * Handles a command or query, and returns its reply.
         *
         * @throws RefusedException to refuse the call
         * @throws Exception        any other stops the member for a command, and fails a query
         */
        R handle(C call) throws Exception;
    }

    private final Codec codec;
    private final HandlerTable commands;
    private final HandlerTable queries;
    private final TypedCommandValidator validator;
    private SingleValueSnapshotter<?> snapshots;                 // null if there are none
    private long index;

    /** Creates a state machine without handlers. Its clients must have the same codec. */
    protected TypedStateMachine(final Codec codec) {
        this.codec = codec;
        final Class<?> type = getClass();
        commands = new HandlerTable(type, codec, "onCommand");
        queries = new HandlerTable(type, codec, "onQuery");
        validator = new TypedCommandValidator(commands, queries, type);
        if (overrides(type, "snapshot") && !(overrides(type, "beginRestore")
                && overrides(type, "restore", DirectBuffer.class, int.class, int.class))) {
            throw new IllegalArgumentException(type.getName() + " overrides snapshot() but cannot"
                    + " restore its own snapshots; override beginRestore() and restore() too, or"
                    + " use onSnapshot");
        }
    }

    private static boolean overrides(final Class<?> type, final String name,
            final Class<?>... parameters) {
        try {
            return type.getMethod(name, parameters).getDeclaringClass() != TypedStateMachine.class;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Registers the handler for commands of {@code type}. */
    protected final <C extends Command<R>, R> void onCommand(final Class<C> type,
            final Handler<C, R> handler) {
        commands.add(type, ReplyTypeResolver.OF_COMMANDS.get(type), handler);
    }

    /** Registers the handler for queries of {@code type}. It must not change the state. */
    protected final <Q extends Query<R>, R> void onQuery(final Class<Q> type,
            final Handler<Q, R> handler) {
        queries.add(type, ReplyTypeResolver.OF_QUERIES.get(type), handler);
    }

    /**
     * Enables snapshots for a state that can be encoded as one value. The member waits while it is
     * encoded, and decoded once as a check, so the state needs no copy. For more than a few MiB,
     * override {@link #snapshot}, {@link #beginRestore} and {@link #restore} instead.
     *
     * @param state   returns the whole state
     * @param restore replaces the whole state
     */
    protected final <S> void onSnapshot(final Class<S> type, final Supplier<S> state,
            final Consumer<S> restore) {
        final String place = "onSnapshot(" + type.getName() + "): ";
        if (snapshots != null) {
            throw new IllegalStateException(place + "there is an earlier call; call onSnapshot"
                    + " once, with a record that holds the whole state");
        }
        TypeChecker.require(codec, type, place);
        snapshots = new SingleValueSnapshotter<>(codec, type, state, restore);
    }

    /**
     * Returns this state machine's codec for the records of a snapshot that you write yourself.
     * Unlike a direct call of {@link Codec#records}, it keeps each value exactly.
     */
    protected final Codec codecForSnapshot() {
        return new Codec() {
            @Override
            public byte[] encode(final Object value, final Type type) throws Exception {
                return RecordCodec.encode(codec, Encoding.SNAPSHOT, value, type);
            }

            @Override
            public Object decode(final byte[] bytes, final Type type) throws Exception {
                return codec.decode(bytes, type);
            }
        };
    }

    /**
     * Returns the log index of the command being applied, which is unique to that command. Only a
     * command's handler may depend on it: elsewhere, as in {@code onTimer}, members differ.
     */
    protected final long index() {
        return index;
    }

    /**
     * Decodes the bytes that {@link io.quorate.port.GrowingStateMachine} is asked about.
     *
     * @return empty if they will reach no handler, as for a refused command; count 0 bytes then
     */
    protected final Optional<Command<?>> typedCommand(final DirectBuffer command, final int offset,
            final int length) {
        return Optional.ofNullable((Command<?>) decode(commands, command, offset, length));
    }

    /**
     * Decodes the bytes that {@link WaitingStateMachine#waitOf} is asked about.
     *
     * @return empty if they will reach no handler
     */
    protected final Optional<Query<?>> typedQuery(final DirectBuffer query, final int offset,
            final int length) {
        return Optional.ofNullable((Query<?>) decode(queries, query, offset, length));
    }

    private static Object decode(final HandlerTable handlers, final DirectBuffer call,
            final int offset, final int length) {
        final RequestFormat request = RequestFormat.read(call, offset, length);
        try {
            return request == null || request.isCheck() ? null : handlers.decode(request);
        } catch (final CodecException e) {
            return null;                                 // apply or query reports it
        }
    }

    @Override
    public final int apply(final long entry, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        index = entry;
        final RequestFormat request = RequestFormat.read(command, offset, length);
        if (request != null && !request.isCheck()) {
            return put(commands.handle(request), reply);
        }
        final boolean isRefusal = request != null && request.isProbe();
        if (!isRefusal && validator.hasKeptOutUntyped()) {
            throw new CodecException("these bytes are no typed command, so the leader had another"
                    + " state machine; give all members the same one, with the same wrappers");
        } else if (commands.values != null) {
            commands.values.onReply(0, 0);               // the wording does not count
        }
        return put(isRefusal ? ResponseFormat.error(request.text(), reply.capacity() - TAIL_ROOM)
                : ResponseFormat.error(TypedErrors.NOT_TYPED), reply);
    }

    @Override
    public final int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        final RequestFormat request = RequestFormat.read(query, offset, length);
        if (request == null) {
            return put(ResponseFormat.error(TypedErrors.NOT_TYPED), reply);
        }
        try {
            if (request.isCheck()) {
                return put(validator.answer(request).bytes(reply.capacity()), reply);
            } else if (!request.isComplete()) {
                queries.check(request);
            }
            return put(queries.handle(request), reply);
        } catch (final CodecException e) {
            return put(ResponseFormat.error("nothing was executed: " + e.getMessage()), reply);
        }
    }

    private static int put(final byte[] response, final MutableDirectBuffer reply) {
        reply.putBytes(0, response);
        return response.length;
    }

    @Override
    public <T> T ability(final Class<T> type) {
        if (type == CommandValidator.class) {
            return type.cast(validator);
        } else if (type == ValuedReplies.class) {
            return type.cast((ValuedReplies) sink -> commands.values = sink);
        } else if (type == WaitingStateMachine.class && this instanceof WaitingStateMachine own) {
            return type.cast(new WithoutChecks(own));
        }
        return StateMachine.super.ability(type);
    }

    /** Keeps the checks of commands from waiting, although they travel as queries. */
    private record WithoutChecks(WaitingStateMachine machine) implements WaitingStateMachine {
        @Override
        public void useWaker(final Consumer<Object> waker) {
            machine.useWaker(waker);
        }

        @Override
        public Wait waitOf(final DirectBuffer query, final int offset, final int length) {
            final RequestFormat request = RequestFormat.read(query, offset, length);
            return request != null && request.isCheck() ? null
                    : machine.waitOf(query, offset, length);
        }
    }

    @Override
    public SnapshotView snapshot() {
        return snapshots == null ? null : snapshots.take();
    }

    @Override
    public void beginRestore() {
        snapshots().beginRestore();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        snapshots().restore(record, offset, length);
    }

    private SingleValueSnapshotter<?> snapshots() {
        if (snapshots == null) {
            throw new UnsupportedOperationException(getClass().getName() + " was given a snapshot"
                    + " but cannot restore it; call onSnapshot, or override both beginRestore and"
                    + " restore");
        }
        return snapshots;
    }
}
