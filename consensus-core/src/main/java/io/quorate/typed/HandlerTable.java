package io.quorate.typed;

import io.quorate.internal.abilities.ValuedReplies;
import io.quorate.internal.typed.TypedErrors;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** The handlers of a state machine's commands, or of its queries, by their stored names. */
final class HandlerTable {
    private static final long REFUSED = 0x8000_0000_0000_0001L;  // the checksum of any refusal

    private record Route<C>(Class<C> type, StoredType reply, long shape,
            TypedStateMachine.Handler<C, ?> handler) {
    }

    /** Learns the value of each reply; null if nobody compares them. */
    ValuedReplies.Sink values;

    private final Map<String, Route<?>> routes = new HashMap<>();
    private final Class<?> machine;
    private final Codec codec;
    private final String method;

    /** Creates an empty table, which the state machine's {@code method} fills. */
    HandlerTable(final Class<?> machine, final Codec codec, final String method) {
        this.machine = machine;
        this.codec = codec;
        this.method = method;
    }

    /** Adds a handler. Throws if its types cannot be stored. */
    <C> void add(final Class<C> type, final Type reply,
            final TypedStateMachine.Handler<C, ?> handler) {
        if (Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) {
            throw new IllegalArgumentException(type.getName() + " is abstract; register a handler"
                    + " for each class that implements it");
        }
        final String place = method + "(" + type.getName() + "): ";
        TypeChecker.require(codec, type, place);
        TypeChecker.require(codec, reply, place + "its reply: ");
        final StoredType stored = StoredType.of(reply);
        final Route<?> other = routes.putIfAbsent(RequestFormat.nameOf(type),
                new Route<>(type, stored, TypeDigest.shapeOf(stored), handler));
        if (other != null) {
            throw new IllegalArgumentException(type.getName() + " and " + other.type.getName()
                    + " have the same name in the log; remove one handler, or rename one class with"
                    + " @StoredAs");
        }
    }

    private Route<?> route(final RequestFormat request) {
        final Route<?> route = routes.get(request.name());
        if (route == null) {
            throw new CodecException(machine.getName() + " has no handler for " + request.name()
                    + ", only for " + new TreeSet<>(routes.keySet()) + "; add one with " + method
                    + ", or update this member");
        }
        return route;
    }

    /** Returns the name of the class that is handled under a stored name; empty if none is. */
    String classNamed(final String name) {
        return routes.containsKey(name) ? routes.get(name).type.getName() : "";
    }

    /** Decodes a call, or throws a {@link CodecException}. */
    Object decode(final RequestFormat request) {
        return decode(route(request), request);
    }

    private <C> C decode(final Route<C> route, final RequestFormat request) {
        try {
            return route.type.cast(codec.decode(request.payload().array(), route.type));
        } catch (final Exception | Error e) {            // such as no memory for a misread length
            throw new CodecException("this member cannot decode " + request.name(), e);
        }
    }

    /** Returns the class that the call's handler takes, or throws a {@link CodecException}. */
    Class<?> check(final RequestFormat request) {
        if (RecordCodec.decodeNew(() -> decode(request)) == null) {
            throw new CodecException("the bytes of " + request.name() + " are decoded as null;"
                    + " use the same codec on members and clients");
        }
        return route(request).type;
    }

    /** Passes a call to its handler, and returns the response. */
    byte[] handle(final RequestFormat request) {
        return handle(route(request), request);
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
        if (values != null) {
            values.onReply(route.shape, result instanceof RefusedException ? REFUSED
                    : ValueChecksum.of(result, route.reply));
        }
        final Encoding encoding = request.isComplete() ? Encoding.COMPLETE : Encoding.OLD_REPLY;
        try {
            if (result instanceof RefusedException refusal) {
                return ResponseFormat.refusal(refusal.thrownReason(), codec, encoding);
            }
            return ResponseFormat.value(RecordCodec.encode(codec, encoding, result,
                    route.reply.declared()));
        } catch (final Exception e) {
            return ResponseFormat.error(new CodecException(request.name()
                    + (result instanceof RefusedException ? " was refused, but the reason"
                            : " was executed, but its reply")
                    + TypedErrors.NOT_ENCODABLE, e).getMessage());
        }
    }
}
