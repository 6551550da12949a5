package io.quorate.locks.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.locks.protocol.KeyChange;
import io.quorate.locks.protocol.Keys;
import io.quorate.locks.protocol.Op;
import io.quorate.locks.protocol.Request;
import io.quorate.locks.protocol.Response;
import io.quorate.locks.protocol.Status;
import io.quorate.locks.state.LockTable.Claim;
import io.quorate.port.WaitingStateMachine.Wait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers the coordinator's queries from its tables, and tells which of them wait. */
public final class Queries {
    /** A reply takes no further change beyond this, so that it delays nobody else. */
    private static final int BATCH_BYTES = 32 << 10;

    private final Tables tables;

    public Queries(final Tables tables) {
        this.tables = tables;
    }

    /** Returns what a query must wait for; null if it can be answered now or is malformed. */
    public Wait waitOf(final Request query) {
        final Object topic = query == null || isBehind(query) ? null : topicOf(query);
        return topic == null ? null : new Wait(topic, query.ms());
    }

    private boolean isBehind(final Request query) {
        return tables.version() < query.seen();
    }

    private Object topicOf(final Request query) {
        return switch (query.op()) {
            case TURN -> {
                final Claim claim = tables.locks.find(query.session(), query.number());
                yield claim != null && claim.token == 0 ? claim : null;
            }
            case HOLDER -> tables.locks.token(query.name()) == query.number()
                    ? new LockTable.HolderOf(query.name()) : null;
            case CHANGES -> {
                final Feed feed = tables.feeds.find(Keys.decode(query.name()));
                yield feed != null && feed.version() == query.number() ? feed : null;
            }
            default -> null;
        };
    }

    /**
     * Writes the reply to {@code query}, and returns its length. Null stands for a malformed query.
     */
    public int answer(final Request query, final MutableDirectBuffer reply) {
        if (query != null && query.op() == Op.READ) {
            final int length = tables.store.query(new UnsafeBuffer(query.body()), 0,
                    query.body().length, reply);
            return Response.ok(0).writeTail(reply, length, tables.version());
        }
        final Response response = query == null ? Commands.MALFORMED
                : isBehind(query) ? Response.of(Status.BEHIND)
                : answer(query, reply.capacity() - Response.TAIL_LENGTH);
        return response.write(reply, tables.version());
    }

    private Response answer(final Request query, final int room) {
        return switch (query.op()) {
            case CHECK -> Response.ok(0);
            case TURN -> turn(query);
            case HOLDER -> holder(query.name());
            case CHANGES, PAGE -> {
                final Feed feed = tables.feeds.find(Keys.decode(query.name()));
                yield feed == null ? Response.of(Status.NOT_WATCHED)
                        : query.op() == Op.PAGE ? page(feed, query.body(), new Batch(room))
                        : changes(feed, query.number(), new Batch(room));
            }
            default -> Commands.MALFORMED;
        };
    }

    private Response turn(final Request query) {
        if (tables.sessions.find(query.session()) == null) {
            return Response.of(Status.NO_SESSION);
        }
        final Claim claim = tables.locks.find(query.session(), query.number());
        return claim == null ? Response.of(Status.NO_CLAIM) : Response.ok(claim.token);
    }

    private Response holder(final String name) {
        final Claim holder = tables.locks.holder(name);
        return holder == null ? Response.ok(0) : Response.of(Status.OK, holder.token,
                tables.sessions.find(holder.session).owner.getBytes(UTF_8));
    }

    private static Response changes(final Feed feed, final long version, final Batch batch) {
        if (!feed.knows(version)) {
            return Response.of(Status.UNKNOWN_VERSION);
        }
        for (final KeyChange change : feed.after(version)) {
            if (!batch.add(change)) {
                break;
            }
        }
        return batch.response(Status.OK, feed);
    }

    private Response page(final Feed feed, final byte[] after, final Batch batch) {
        final byte[] prefix = feed.keys.bytes();
        final boolean isWhole = tables.store.scan(prefix, after,
                (key, value) -> (feed.keys.isPrefix() || Arrays.equals(key, prefix))
                        && batch.add(new KeyChange(0, key, value)));
        return batch.response(isWhole || !feed.keys.isPrefix() ? Status.OK : Status.MORE, feed);
    }

    /** The changes of one reply. */
    private static final class Batch {
        private final List<KeyChange> changes = new ArrayList<>();
        private final int room;
        private int length;
        private int refusedLength;

        Batch(final int room) {
            this.room = room;
        }

        boolean add(final KeyChange change) {
            if (length >= BATCH_BYTES || length + change.length() > room) {
                refusedLength = change.length();
                return false;
            }
            length += change.length();
            return changes.add(change);
        }

        Response response(final Status status, final Feed feed) {
            return changes.isEmpty() && refusedLength > 0
                    ? Response.refused("a key and its value need a reply of "
                            + (refusedLength + Response.TAIL_LENGTH)
                            + " bytes; raise max-reply in the members' files")
                    : Response.of(status, feed.version(), KeyChange.encode(changes));
        }
    }
}
