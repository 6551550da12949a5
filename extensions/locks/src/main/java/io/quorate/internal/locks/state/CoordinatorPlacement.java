package io.quorate.internal.locks.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.abilities.Placement;
import io.quorate.internal.abilities.Shard;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Refuses the coordinator's requests whose lock or key belongs to another shard. A release names no
 * lock, so a lock that is held in the wrong shard can still be given up.
 */
public final class CoordinatorPlacement extends Placement {
    private final Placement store;
    private final Placement service;                     // null if it chooses its own shards

    public CoordinatorPlacement(final CoordinatorTables tables, final StateMachine service) {
        store = tables.store.ability(Placement.class);
        this.service = service.ability(Placement.class);
    }

    @Override
    public String refusalIn(final Shard asked, final DirectBuffer request, final int offset,
            final int length) {
        if (!CoordinatorRequest.isOne(request, offset, length)) {
            return service == null ? null : service.refusalIn(asked, request, offset, length);
        }
        final CoordinatorRequest decoded = CoordinatorRequest.decode(request, offset, length);
        return decoded == null ? null : switch (decoded.op()) {
            case LOCK, TRY_LOCK, HOLDER -> refusalOfLock(asked, decoded.name());
            case WATCH -> refusalOfWatch(asked, WatchedKeys.decode(decoded.name()));
            case READ, WRITE -> refusalOfGuarded(asked, decoded, store);
            case GUARDED -> refusalOfGuarded(asked, decoded, service);
            default -> null;
        };
    }

    /** Checks the lock of a request's condition if it has one, and then its body. */
    private static String refusalOfGuarded(final Shard asked, final CoordinatorRequest request,
            final Placement ofBody) {
        final String ofLock = request.number() == 0 ? null : refusalOfLock(asked, request.name());
        return ofLock != null || ofBody == null ? ofLock : ofBody.refusalIn(asked,
                new UnsafeBuffer(request.body()), 0, request.body().length);
    }

    /** Returns why a lock does not belong to the shard; null if it does. */
    public static String refusalOfLock(final Shard asked, final String name) {
        final byte[] bytes = name.getBytes(UTF_8);
        return asked.refusalOf("lock", new UnsafeBuffer(bytes), 0, bytes.length);
    }

    /** Returns why a watched key does not belong to the shard; null if it does, or is a prefix. */
    public static String refusalOfWatch(final Shard asked, final WatchedKeys keys) {
        final byte[] bytes = keys.bytes();
        return keys.isPrefix() ? null
                : asked.refusalOf("key", new UnsafeBuffer(bytes), 0, bytes.length);
    }
}
