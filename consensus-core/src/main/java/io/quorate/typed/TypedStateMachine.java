package io.quorate.typed;

import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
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
 * A committed command that this member has no handler for, or cannot decode, stops it: a newer
 * member may execute that command, and the two would differ. So keep the handlers of all commands
 * that were ever sent, and update all members before clients send a new command or field.
 */
public abstract class TypedStateMachine implements StateMachine {
    private static final String NOT_TYPED = "these bytes are no typed call, and were not executed;"
            + " send calls by a TypedClient";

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

    private record Route<C>(Class<C> type, Type reply, Handler<C, ?> handler) {
    }

    private final Codec codec;
    private final Map<String, Route<?>> commands = new HashMap<>();
    private final Map<String, Route<?>> queries = new HashMap<>();
    private SingleValueSnapshotter<?> snapshots;                 // null if there are none
    private long index;

    /** Creates a state machine without handlers. Its clients must have the same codec. */
    protected TypedStateMachine(final Codec codec) {
        this.codec = codec;
        final Class<?> type = getClass();
        if (overrides(type, "snapshot") && !(overrides(type, "beginRestore")
                && overrides(type, "restore", DirectBuffer.class, int.class, int.class))) {
            throw new IllegalArgumentException(type.getName() + " could not start from its own"
                    + " snapshots; override beginRestore() and restore() too, or use onSnapshot");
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
        add(commands, new Route<>(type, ReplyTypeResolver.OF_COMMANDS.get(type), handler));
    }

    /** Registers the handler for queries of {@code type}. It must not change the state. */
    protected final <Q extends Query<R>, R> void onQuery(final Class<Q> type,
            final Handler<Q, R> handler) {
        add(queries, new Route<>(type, ReplyTypeResolver.OF_QUERIES.get(type), handler));
    }

    private static void add(final Map<String, Route<?>> routes, final Route<?> route) {
        if (Modifier.isAbstract(route.type.getModifiers()) && !route.type.isEnum()) {
            throw new IllegalArgumentException(route.type.getName() + " is abstract; name a"
                    + " handler for each class that implements it");
        }
        final Route<?> other = routes.putIfAbsent(StoredNames.of(route.type), route);
        if (other != null) {
            throw new IllegalArgumentException(route.type.getName() + " and " + other.type.getName()
                    + " have one name in the log; keep one handler, or use @StoredAs");
        }
    }

    /**
     * Enables snapshots for a state that can be encoded as one value. The member waits while it is
     * encoded, so the state needs no copy. For more than a few MiB, override {@link #snapshot},
     * {@link #beginRestore} and {@link #restore} instead.
     *
     * @param state   returns the whole state
     * @param restore replaces the whole state
     */
    protected final <S> void onSnapshot(final Class<S> type, final Supplier<S> state,
            final Consumer<S> restore) {
        snapshots = new SingleValueSnapshotter<>(codec, type, state, restore);
    }

    /** Returns the log index of the command being applied, which is unique to that command. */
    protected final long index() {
        return index;
    }

    @Override
    public final int apply(final long entry, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        index = entry;
        final RequestFormat request = RequestFormat.read(command, offset, length);
        return put(request == null || request.isCheck() ? ResponseFormat.error(NOT_TYPED)
                : handle(route(commands, request), request), reply);
    }

    @Override
    public final int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        final RequestFormat request = RequestFormat.read(query, offset, length);
        try {
            return put(request == null ? ResponseFormat.error(NOT_TYPED)
                    : request.isCheck() ? check(request)
                    : handle(route(queries, request), request), reply);
        } catch (final CodecException e) {
            return put(ResponseFormat.error("nothing was executed: " + e.getMessage()), reply);
        }
    }

    private static int put(final byte[] response, final MutableDirectBuffer reply) {
        reply.putBytes(0, response);
        return response.length;
    }

    private byte[] check(final RequestFormat request) {
        decode(route(commands, request), request);
        return ResponseFormat.value(new byte[0]);
    }

    private Route<?> route(final Map<String, Route<?>> routes, final RequestFormat request) {
        final Route<?> route = routes.get(request.name());
        if (route == null) {
            throw new CodecException(getClass().getName() + " has no handler for " + request.name()
                    + ", only for " + new TreeSet<>(routes.keySet()) + "; add one by "
                    + (routes == commands ? "onCommand" : "onQuery") + ", or update this member");
        }
        return route;
    }

    private <C> C decode(final Route<C> route, final RequestFormat request) {
        try {
            return route.type.cast(codec.decode(request.payload().array(), route.type));
        } catch (final Exception e) {
            throw new CodecException("this member cannot decode " + request.name(), e);
        }
    }

    private <C> byte[] handle(final Route<C> route, final RequestFormat request) {
        final C call = decode(route, request);
        Object result;
        try {
            result = route.handler.handle(call);
        } catch (final RefusedException refusal) {
            result = refusal;
        } catch (final RuntimeException e) {
            throw e;
        } catch (final Exception e) {
            throw new IllegalStateException("the handler of " + request.name() + " threw " + e, e);
        }
        try {
            return result instanceof RefusedException refusal
                    ? ResponseFormat.refusal(refusal.thrownReason(), codec)
                    : ResponseFormat.value(codec.encode(result, route.reply));
        } catch (final Exception e) {
            return ResponseFormat.error(new CodecException(request.name()
                    + " was executed, but its reply cannot be encoded", e).getMessage());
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
            throw new UnsupportedOperationException(getClass().getName() + " was given a snapshot;"
                    + " call onSnapshot, or override both beginRestore and restore");
        }
        return snapshots;
    }
}
