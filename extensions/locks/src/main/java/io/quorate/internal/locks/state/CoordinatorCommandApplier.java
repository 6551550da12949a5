package io.quorate.internal.locks.state;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.internal.locks.state.LockTable.Claim;
import io.quorate.internal.sessions.TokenFloor;
import io.quorate.kv.KeyValue;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies the coordinator's commands to its tables. A client that gets no answer may send any
 * command about sessions, locks and feeds again.
 */
public final class CoordinatorCommandApplier {
    /** The most characters of an owner's name, a lock's name and a watched prefix. */
    public static final int NAME_LENGTH_MAX = 512;
    public static final long TIMEOUT_MS_MIN = 100;
    public static final long TIMEOUT_MS_MAX = 86_400_000;
    static final CoordinatorResponse MALFORMED =
            CoordinatorResponse.refused("the request is malformed, or from a newer"
                    + " version of Quorate than the members'");

    private final CoordinatorTables tables;
    private final StateMachine service;
    private final GrowingStateMachine growingService;    // null if it does not tell its size

    public CoordinatorCommandApplier(final CoordinatorTables tables, final StateMachine service) {
        this.tables = tables;
        this.service = service;
        growingService = service.ability(GrowingStateMachine.class);
    }

    /**
     * Applies a command, and returns the length of the reply.
     *
     * @param request null if it is malformed
     * @param client  the sender, as a {@link SenderListener} is told
     */
    public int apply(final long index, final CoordinatorRequest request, final String client,
            final MutableDirectBuffer reply) {
        if (request == null || request.name().length() > NAME_LENGTH_MAX + 1) {
            return MALFORMED.write(reply, tables.version());
        }
        final int length = switch (request.op()) {
            case WRITE -> write(index, request, client, reply);
            case GUARDED -> isHeld(request) ? passToService(index, request, reply)
                    : CoordinatorResponse.of(ResponseStatus.NOT_HELD)
                            .write(reply, tables.version());
            default -> execute(index, request, client).write(reply, tables.version());
        };
        tables.listenIfNeeded();
        return length;
    }

    private CoordinatorResponse execute(final long index, final CoordinatorRequest request,
            final String client) {
        return switch (request.op()) {
            case OPEN -> open(index, request, client);
            case GRACE_LEFT, END_GRACE, RAISE_TOKENS ->
                tables.hasVersion6At(index) ? executeForOperator(request) : MALFORMED;
            case REVOKE -> tables.hasVersion6At(index) ? revoke(request) : MALFORMED;
            case WATCH -> CoordinatorResponse.ok(tables.feeds.watch(keysOf(request),
                    tables.hasVersion6At(index) ? request.number() : ChangeFeedTable.ANONYMOUS)
                    .version());
            case UNWATCH -> tables.hasVersion6At(index) ? unwatch(request) : MALFORMED;
            case KEEP_ALIVE, CLOSE, OWNER_DIED, LOCK, TRY_LOCK, UNLOCK -> {
                final SessionTable.Entry session = sessionOf(request, client);
                yield session == null ? CoordinatorResponse.of(ResponseStatus.NO_SESSION)
                        : isRevoked(session, index) ? executeRevoked(request, session)
                        : execute(request, session);
            }
            default -> MALFORMED;
        };
    }

    private static WatchedKeys keysOf(final CoordinatorRequest request) {
        return WatchedKeys.decode(request.name());
    }

    private CoordinatorResponse unwatch(final CoordinatorRequest request) {
        tables.feeds.unwatch(keysOf(request), request.number());
        return CoordinatorResponse.ok(0);
    }

    private CoordinatorResponse executeForOperator(final CoordinatorRequest request) {
        if (request.op() == Opcode.RAISE_TOKENS) {
            return TokenFloor.isValid(request.number())
                    ? CoordinatorResponse.ok(tables.versions.raiseAbove(request.number()))
                    : MALFORMED;
        }
        final long remainingMs = tables.grace.remainingMs();
        if (request.op() == Opcode.END_GRACE && remainingMs > 0) {
            tables.versions.next();              // from now on, snapshots include the tables
            tables.grace.end();
        }
        return CoordinatorResponse.ok(remainingMs);
    }

    private CoordinatorResponse revoke(final CoordinatorRequest request) {
        final SessionTable.Entry session = tables.sessions.find(request.session());
        if (session == null) {
            return CoordinatorResponse.of(ResponseStatus.NO_SESSION);
        }
        if (request.number() == 1) {
            tables.sessions.end(session);
        } else {
            tables.revoke(session);
        }
        return CoordinatorResponse.ok(0);
    }

    private boolean isRevoked(final SessionTable.Entry session, final long index) {
        return session.isRevoked() && tables.hasVersion6At(index);
    }

    /** A revoked session can only give up what it holds. */
    private CoordinatorResponse executeRevoked(final CoordinatorRequest request,
            final SessionTable.Entry session) {
        return switch (request.op()) {
            case CLOSE, OWNER_DIED -> execute(request, session);
            case UNLOCK -> {
                unlock(session, request.number());
                tables.endIfItHoldsNothing(session);
                yield CoordinatorResponse.ok(0);
            }
            default -> CoordinatorResponse.REVOKED;
        };
    }

    /**
     * Returns the session that a command names; null if it has ended or is not the sender's. Only a
     * member may report that a session's owner has died.
     */
    private SessionTable.Entry sessionOf(final CoordinatorRequest request, final String client) {
        final SessionTable.Entry session = tables.sessions.find(request.session());
        return session != null
                && client.equals(request.op() == Opcode.OWNER_DIED
                        ? SenderListener.MEMBER
                        : session.client) ? session : null;
    }

    private CoordinatorResponse open(final long index, final CoordinatorRequest request,
            final String client) {
        final SessionOwnerAddress address = new SessionOwnerAddress((int) request.number(),
                new UnsafeBuffer(request.body()).getStringWithoutLengthUtf8(0,
                        request.body().length));
        if (request.ms() < TIMEOUT_MS_MIN || request.ms() > TIMEOUT_MS_MAX || !address.isValid()) {
            return MALFORMED;
        }
        if (tables.hasVersion6At(index)) {
            tables.grace.onSessionTimeout(request.ms());
        }
        final long id = tables.versions.nextSessionId();
        tables.sessions.open(
                new SessionTable.Entry(id, request.name(), client, request.ms(), address));
        return CoordinatorResponse.ok(id);
    }

    private CoordinatorResponse execute(final CoordinatorRequest request,
            final SessionTable.Entry session) {
        switch (request.op()) {
            case KEEP_ALIVE -> tables.sessions.keepAlive(session);
            case CLOSE, OWNER_DIED -> tables.sessions.end(session);
            case UNLOCK -> unlock(session, request.number());
            default -> {
                return lock(session, request);
            }
        }
        return CoordinatorResponse.ok(0);
    }

    /**
     * Adds a session's claim to a lock's queue. Each claim number is accepted only once, so a
     * delayed claim that was already withdrawn is ignored.
     */
    private CoordinatorResponse lock(final SessionTable.Entry session,
            final CoordinatorRequest request) {
        final Claim known = tables.locks.find(session.id, request.number());
        if (known != null) {
            return answerClaim(ResponseStatus.OK, known.token);
        }
        if (!tables.sessions.useClaimNumber(session, request.number())) {
            return CoordinatorResponse.of(ResponseStatus.NO_CLAIM);
        }
        if (request.op() == Opcode.TRY_LOCK
                && (tables.locks.first(request.name()) != null || tables.grace.remainingMs() > 0)) {
            return answerClaim(ResponseStatus.NOT_HELD, 0);
        }
        final Claim claim = new Claim(session.id, request.number(), request.name());
        tables.locks.enqueue(claim);
        return answerClaim(ResponseStatus.OK, claim.token);
    }

    private CoordinatorResponse answerClaim(final ResponseStatus status, final long token) {
        return CoordinatorResponse.ofClaim(status, token, tables.grace.remainingMs());
    }

    private void unlock(final SessionTable.Entry session, final long number) {
        tables.sessions.useClaimNumber(session, number);
        final Claim claim = tables.locks.find(session.id, number);
        if (claim != null) {
            tables.locks.release(claim);
        }
    }

    private boolean isHeld(final CoordinatorRequest request) {
        return request.number() != 0 && tables.locks.token(request.name()) == request.number();
    }

    private int write(final long index, final CoordinatorRequest request, final String client,
            final MutableDirectBuffer reply) {
        if (request.number() != 0 && !isHeld(request)) {
            return CoordinatorResponse.of(ResponseStatus.NOT_HELD).write(reply, tables.version());
        }
        if (request.session() != 0) {
            final SessionTable.Entry session = sessionOf(request, client);
            if (session == null || isRevoked(session, index)) {
                return CoordinatorResponse.of(ResponseStatus.NO_SESSION)
                        .write(reply, tables.version());
            }
            tables.onPut = key -> tables.lifetimes.bindToSession(key, request.session());
        } else if (request.ms() > 0) {
            tables.onPut = key -> tables.lifetimes.expireAfter(key, request.ms());
        }
        tables.listenIfNeeded();
        final int length = tables.store.apply(index, new UnsafeBuffer(request.body()), 0,
                request.body().length, reply);
        tables.onPut = null;
        // A long value and the tail could exceed max-reply, which would hide the result.
        return CoordinatorResponse.ok(0).writeTail(reply,
                tables.hasVersion6At(index) ? KeyValue.shortenMismatch(reply, length) : length,
                tables.version());
    }

    private int passToService(final long index, final CoordinatorRequest request,
            final MutableDirectBuffer reply) {
        final int length = service.apply(index, new UnsafeBuffer(request.body()), 0,
                request.body().length, reply);
        return length < 0 ? length : CoordinatorResponse.ok(0)
                .writeTail(reply, length, tables.version());
    }

    /** Returns the most bytes that a command can add to the state; 0 if it is null (malformed). */
    public long addedBytes(final CoordinatorRequest request) {
        if (request == null) {
            return 0;
        }
        final UnsafeBuffer body = new UnsafeBuffer(request.body());
        return switch (request.op()) {
            case OPEN -> SessionTable.SESSION_BYTES;
            case LOCK, TRY_LOCK -> LockTable.bytesOf(request.name());
            case WATCH -> tables.feeds.addedBytes(keysOf(request));
            case WRITE -> tables.store.addedBytes(body, 0, body.capacity())
                    + (request.session() == 0 && request.ms() <= 0 ? 0
                            : EphemeralKeyTable.LIFETIME_BYTES + body.capacity());
            case GUARDED -> growingService == null ? 0
                    : growingService.addedBytes(body, 0, body.capacity());
            default -> 0;
        };
    }

    /** Returns how many bytes of the current state a command frees by overwriting them. */
    public long replacedBytes(final CoordinatorRequest request) {
        if (request == null) {
            return 0;
        }
        final UnsafeBuffer body = new UnsafeBuffer(request.body());
        return switch (request.op()) {
            case WATCH -> tables.feeds.isRenewal(keysOf(request), request.number())
                    ? addedBytes(request) : 0;
            case WRITE -> tables.store.replacedBytes(body, 0, body.capacity());
            case GUARDED -> growingService == null ? 0
                    : growingService.replacedBytes(body, 0, body.capacity());
            default -> 0;
        };
    }
}
