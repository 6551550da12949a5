package io.quorate.internal.locks.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.QueueRow;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.SessionRow;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.internal.locks.state.LockTable.Claim;
import io.quorate.kv.KeyValue;
import io.quorate.port.WaitingStateMachine.Wait;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers the coordinator's queries from its tables, and tells which of them wait. */
public final class CoordinatorQueryHandler {
    /** A reply takes no further key beyond this, so that it delays nobody else. */
    private static final int PAGE_BYTES = 32 << 10;
    /** The same for changes. It is more, so that a watcher gains on the writers. */
    private static final int CHANGES_BYTES = 128 << 10;
    /** Queries add no watch beyond this, so that the right to read cannot fill the state. */
    private static final int READERS_WATCHES_MIB = 16;

    private final CoordinatorTables tables;
    private final CoordinatorPlacement placement;

    public CoordinatorQueryHandler(final CoordinatorTables tables,
            final CoordinatorPlacement placement) {
        this.tables = tables;
        this.placement = placement;
    }

    /** Returns what a query must wait for; null if it can be answered now or is malformed. */
    public Wait waitOf(final CoordinatorRequest query) {
        final Object topic = query == null || isBehind(query) ? null : topicOf(query);
        return topic == null ? null : new Wait(topic, query.ms());
    }

    /** Whether a query is to be applied as a command. Null stands for a malformed query. */
    public boolean isLogged(final CoordinatorRequest query) {
        return query != null && (query.op() == Opcode.WATCH || query.op() == Opcode.UNWATCH)
                && refusalToLog(query) == null;
    }

    private CoordinatorResponse refusalToLog(final CoordinatorRequest query) {
        if (query.body().length > 0 || query.number() == ChangeFeedTable.ANONYMOUS
                || query.name().length() > CoordinatorCommandApplier.NAME_LENGTH_MAX + 1) {
            return CoordinatorCommandApplier.MALFORMED;
        }
        if (!tables.hasVersion6At(Long.MAX_VALUE)) {
            return CoordinatorResponse.refused("a watch needs the right write until you run"
                    + " \"quorate client FILE upgrade\"");
        }
        if (query.op() == Opcode.WATCH && tables.feeds.usedBytes() >= READERS_WATCHES_MIB << 20
                && !tables.feeds.isRenewal(WatchedKeys.decode(query.name()), query.number())) {
            return CoordinatorResponse.refused("open watches take " + READERS_WATCHES_MIB
                    + " MiB, so a further one needs the right write");
        }
        return null;
    }

    private boolean isBehind(final CoordinatorRequest query) {
        return tables.version() < query.seen();
    }

    private Object topicOf(final CoordinatorRequest query) {
        return switch (query.op()) {
            case TURN -> {
                final Claim claim = tables.locks.find(query.session(), query.number());
                yield claim != null && claim.token == 0 ? claim : null;
            }
            case IS_OPEN -> isOpen(query).status() == ResponseStatus.OK
                    ? tables.sessions.find(query.session()) : null;
            case HOLDER -> tables.locks.token(query.name()) == query.number()
                    ? new LockTable.HolderOf(query.name()) : null;
            case CHANGES -> {
                final KeyChangeFeed feed = tables.feeds.find(WatchedKeys.decode(query.name()));
                yield feed != null && feed.version() == query.number() ? feed : null;
            }
            default -> null;
        };
    }

    /**
     * Writes the reply to {@code query}, and returns its length. Null stands for a malformed query.
     */
    public int answer(final CoordinatorRequest query, final MutableDirectBuffer reply) {
        if (query != null && query.op() == Opcode.READ) {
            final int length = read(new UnsafeBuffer(query.body()), reply);
            return CoordinatorResponse.ok(0).writeTail(reply, length, tables.version());
        }
        final CoordinatorResponse response = query == null ? CoordinatorCommandApplier.MALFORMED
                : isBehind(query) ? CoordinatorResponse.of(ResponseStatus.BEHIND)
                : answer(query, reply.capacity() - CoordinatorResponse.TAIL_LENGTH);
        return response.write(reply, tables.version());
    }

    private CoordinatorResponse answer(final CoordinatorRequest query, final int room) {
        return switch (query.op()) {
            case CHECK -> CoordinatorResponse.ofCheck(tables.timeoutMsMax(), placement.shard());
            case IS_OPEN -> isOpen(query);
            case SESSIONS -> new ListingPage(tables, room).ofSessions(query.session());
            case QUEUES -> new ListingPage(tables, room).ofQueues(query.name(), query.number());
            case TURN -> turn(query);
            case HOLDER -> holder(query.name());
            // Without a refusal, this member has caught up since the query arrived.
            case WATCH, UNWATCH -> Objects.requireNonNullElse(refusalToLog(query),
                    CoordinatorResponse.of(ResponseStatus.BEHIND));
            case CHANGES, PAGE -> {
                final KeyChangeFeed feed = tables.feeds.find(WatchedKeys.decode(query.name()));
                yield feed == null ? CoordinatorResponse.of(ResponseStatus.NOT_WATCHED)
                        : query.op() == Opcode.PAGE
                                ? page(feed, query, new Batch(room, PAGE_BYTES))
                        : changes(feed, query.number(), new Batch(room, CHANGES_BYTES));
            }
            default -> CoordinatorCommandApplier.MALFORMED;
        };
    }

    private CoordinatorResponse isOpen(final CoordinatorRequest query) {
        final SessionTable.Entry session = tables.sessions.find(query.session());
        return session == null ? CoordinatorResponse.of(ResponseStatus.NO_SESSION)
                : session.isRevoked() ? CoordinatorResponse.REVOKED : CoordinatorResponse.ok(0);
    }

    /** Asks the store. A page of keys that leaves no room for the tail is made shorter. */
    private int read(final UnsafeBuffer query, final MutableDirectBuffer reply) {
        final int room = reply.capacity() - CoordinatorResponse.TAIL_LENGTH;
        final int length = tables.store.query(query, 0, query.capacity(), reply);
        if (length <= room || room < Long.BYTES) {
            return length;
        }
        final byte[] shorter = new byte[room];
        final int cut = tables.store.query(query, 0, query.capacity(), new UnsafeBuffer(shorter));
        if (KeyValue.status(shorter) != KeyValue.Status.OK) {
            return length;                       // the node refuses it, and names max-reply
        }
        reply.putBytes(0, shorter, 0, cut);
        return cut;
    }

    private CoordinatorResponse turn(final CoordinatorRequest query) {
        if (tables.sessions.find(query.session()) == null) {
            return CoordinatorResponse.of(ResponseStatus.NO_SESSION);
        }
        final Claim claim = tables.locks.find(query.session(), query.number());
        return claim == null ? CoordinatorResponse.of(ResponseStatus.NO_CLAIM)
                : CoordinatorResponse.ok(claim.token);
    }

    private CoordinatorResponse holder(final String name) {
        final Claim holder = tables.locks.first(name);
        return holder == null || holder.token == 0 ? CoordinatorResponse.ok(0)
                : CoordinatorResponse.of(ResponseStatus.OK, holder.token,
                        tables.sessions.find(holder.session).owner.getBytes(UTF_8));
    }

    private static CoordinatorResponse changes(final KeyChangeFeed feed, final long version,
            final Batch batch) {
        if (!feed.knows(version)) {
            return CoordinatorResponse.of(ResponseStatus.UNKNOWN_VERSION);
        }
        for (final KeyChange change : feed.after(version)) {
            if (!batch.add(change)) {
                break;
            }
        }
        return batch.response(ResponseStatus.OK, feed);
    }

    private CoordinatorResponse page(final KeyChangeFeed feed, final CoordinatorRequest query,
            final Batch batch) {
        final byte[] prefix = feed.keys.bytes();
        final boolean isWhole = tables.store.scan(prefix, query.body(),
                (key, value) -> (feed.keys.isPrefix() || Arrays.equals(key, prefix))
                        && batch.add(new KeyChange(0, key, value)));
        if (isWhole || !feed.keys.isPrefix()) {
            return batch.response(ResponseStatus.OK, feed);
        }
        if (query.number() == 1) {
            batch.endWith(new KeyChange(0, tables.store.lastKey(feed.keys.text()), null));
        }
        return batch.response(ResponseStatus.MORE, feed);
    }

    /** The changes of one reply. */
    private static final class Batch {
        private final List<KeyChange> changes = new ArrayList<>();
        private final int room;
        private final int enough;
        private int length;
        private int refusedLength;

        Batch(final int room, final int enough) {
            this.room = room;
            this.enough = enough;
        }

        boolean add(final KeyChange change) {
            if (length >= enough || length + change.length() > room) {
                refusedLength = change.length();
                return false;
            }
            length += change.length();
            return changes.add(change);
        }

        /** Adds a last entry after the others, if there is room. */
        void endWith(final KeyChange last) {
            if (!changes.isEmpty() && length + last.length() <= room) {
                changes.add(last);
            }
        }

        CoordinatorResponse response(final ResponseStatus status, final KeyChangeFeed feed) {
            return changes.isEmpty() && refusedLength > 0
                    ? CoordinatorResponse.refused("a key and its value need a reply of "
                            + (refusedLength + CoordinatorResponse.TAIL_LENGTH)
                            + " bytes; raise max-reply in the members' files")
                    : CoordinatorResponse.of(status, feed.version(), KeyChange.encode(changes));
        }
    }

    /** One reply of an operator's list of sessions or locks. */
    private static final class ListingPage {
        /** A page takes no further row beyond this, so that it delays nobody else. */
        private static final int BYTES_MAX = 64 << 10;

        private final CoordinatorTables tables;
        private final ByteBuffer rows;

        ListingPage(final CoordinatorTables tables, final int room) {
            this.tables = tables;
            rows = ByteBuffer.allocate(Math.min(room, BYTES_MAX));
        }

        CoordinatorResponse ofSessions(final long firstId) {
            for (final SessionTable.Entry session : tables.sessions.from(firstId)) {
                if (!add(new SessionRow(session.id, session.owner, session.client,
                        session.address.address(), session.timeoutMs, session.isRevoked()),
                        SessionRow::write)) {
                    return upTo(rows.position(), ResponseStatus.MORE, 0);
                }
            }
            return upTo(rows.position(), ResponseStatus.OK, 0);
        }

        /**
         * Lists whole queues, so that each is of one moment, unless the first alone is too long.
         * The response's number is the place at which to go on in the last queue listed.
         */
        CoordinatorResponse ofQueues(final String firstName, final long firstPlace) {
            for (final String name : tables.locks.namesFrom(firstName)) {
                final int start = rows.position();
                final long skipped = name.equals(firstName) ? firstPlace : 0;
                long place = 0;
                for (final LockTable.Claim claim : tables.locks.queue(name)) {
                    if (place >= skipped && !add(new QueueRow(name, claim.session,
                            tables.sessions.find(claim.session).owner, claim.token),
                            QueueRow::write)) {
                        return start == 0 ? upTo(rows.position(), ResponseStatus.MORE, place)
                                : upTo(start, ResponseStatus.MORE, Long.MAX_VALUE);
                    }
                    place++;
                }
            }
            return upTo(rows.position(), ResponseStatus.OK, 0);
        }

        private <T> boolean add(final T row, final DataRecords.Writer<T> writer) {
            final byte[] bytes = DataRecords.encode(row, writer);
            final boolean fits = bytes.length <= rows.remaining();
            if (fits) {
                rows.put(bytes);
            }
            return fits;
        }

        private CoordinatorResponse upTo(final int length, final ResponseStatus status,
                final long number) {
            return status == ResponseStatus.MORE && length == 0
                    ? CoordinatorResponse.refused("a name is too long for the members' max-reply")
                    : CoordinatorResponse.of(status, number, Arrays.copyOf(rows.array(), length));
        }
    }
}
