package io.quorate.locks;

import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.QueueRow;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.SessionRow;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Lets an operator see who holds and waits for locks, and take them away. Any thread may call it.
 * With shards, call it for each shard.
 *
 * <p>Calls wait for the answer, and fail as those of a {@link Store} do. A long list is read in
 * pages, so it is not of one moment.
 */
public final class LockAdmin {
    private final Store store;

    private interface RowReader<T> {
        T read(DataInput in) throws IOException;
    }

    private LockAdmin(final Store store) {
        this.store = store;
    }

    /** Returns the operator's calls for the cluster that {@code client} is connected to. */
    public static LockAdmin of(final QuorateClient client) {
        return new LockAdmin(Store.of(client));
    }

    /** Lists the sessions, oldest first. */
    public List<SessionInfo> sessions() {
        final CoordinatorRequest first =
                CoordinatorRequest.of(Opcode.SESSIONS).withSession(Long.MIN_VALUE);
        return readAll(first, SessionRow::read, (last, page) -> first.withSession(last.id() + 1))
                .map(row -> new SessionInfo(row.id(), row.owner(), row.key(), row.address(),
                        Duration.ofMillis(row.timeoutMs()), row.isRevoked()))
                .toList();
    }

    /** Lists all locks by name: first the holder of each, then those who wait, in their order. */
    public List<LockClaim> claims() {
        final CoordinatorRequest first = CoordinatorRequest.of(Opcode.QUEUES);
        return readAll(first, QueueRow::read,
                (last, page) -> first.withName(last.lock()).withNumber(page.number()))
                .map(row -> new LockClaim(row.lock(), row.session(), row.owner(), row.token()))
                .toList();
    }

    private <T> Stream<T> readAll(final CoordinatorRequest first, final RowReader<T> reader,
            final BiFunction<T, CoordinatorResponse, CoordinatorRequest> next) {
        final List<T> rows = new ArrayList<>();
        CoordinatorResponse page = store.read(first);
        while (page.status() == ResponseStatus.MORE) {
            decode(page.body(), reader, rows);
            page = store.read(next.apply(rows.getLast(), page));
        }
        decode(Store.bodyOf(page), reader, rows);
        return rows.stream();
    }

    private static <T> void decode(final byte[] page, final RowReader<T> reader,
            final List<T> rows) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(page))) {
            while (in.available() > 0) {
                rows.add(reader.read(in));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Ends a session safely. Its owner is told that it is lost. Each of its locks is granted again
     * when the owner has released it, or else after the session's timeout; this call does not wait
     * for that. With keys, it needs the right {@code admin}.
     *
     * @return false if there is no such session
     * @throws IllegalStateException if the cluster is not upgraded
     */
    public boolean endSession(final long id) {
        return revoke(id, 0);
    }

    /**
     * Ends a session, and grants its locks again at once. Call it only if the owner has stopped;
     * otherwise a lock may have two holders. A session that another key has opened needs the right
     * {@code admin} and an upgraded cluster.
     *
     * @return false if there is no such session
     */
    public boolean forceEndSession(final long id) {
        return isFound(store.write(CoordinatorRequest.of(Opcode.CLOSE).withSession(id)))
                || exists(id) && revoke(id, 1);
    }

    /** Whether the cluster still has that session, if only because it is ending. */
    public boolean exists(final long id) {
        final CoordinatorResponse noClaim =
                store.read(CoordinatorRequest.of(Opcode.TURN).withSession(id));
        return noClaim.status() == ResponseStatus.NO_CLAIM || isFound(noClaim);
    }

    private boolean revoke(final long id, final int force) {
        if (store.askTimeoutMsMax() == 0) {
            throw new IllegalStateException("the cluster cannot end a session until it is upgraded;"
                    + " run \"quorate client FILE upgrade\" once all members have this build");
        }
        return isFound(store.write(
                CoordinatorRequest.of(Opcode.REVOKE).withSession(id).withNumber(force)));
    }

    private static boolean isFound(final CoordinatorResponse response) {
        if (response.status() == ResponseStatus.NO_SESSION) {
            return false;
        }
        Store.bodyOf(response);
        return true;
    }
}
