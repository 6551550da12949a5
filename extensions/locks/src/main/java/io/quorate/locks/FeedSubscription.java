package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Has the cluster keep the changes of watched keys until it is closed. It subscribes by a query,
 * which needs only the right to read, and by a command where members refuse that. It has no
 * reference to the watcher, as its timer outlives the watch. Callers hold the connection's monitor.
 */
final class FeedSubscription {
    /** A third of the time for which the cluster keeps a subscription. */
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(200);

    private final CoordinatorConnection connection;
    private final WatchedKeys keys;
    private final long id;
    private int unanswered;
    private boolean isClosed;
    private long closedNs;

    FeedSubscription(final CoordinatorConnection connection, final WatchedKeys keys) {
        this.connection = connection;
        this.keys = keys;
        id = connection.scheduler.uniqueId();
    }

    private CoordinatorRequest request(final Opcode op) {
        return CoordinatorRequest.of(op).withName(keys.encode()).withNumber(id);
    }

    /** Requests go on for a while after the close, so that it also ends one that was under way. */
    private boolean isWanted() {
        return !isClosed || connection.scheduler.nanoTime() - closedNs < RENEW_NS;
    }

    /** Subscribes, or renews the subscription. The response is dropped if it is closed by then. */
    void subscribe(final Consumer<CoordinatorResponse> onResponse) {
        unanswered++;
        send(response -> {
            unanswered--;
            if (isClosed) {
                unsubscribeIfAnswered();
            } else {
                onResponse.accept(response);
            }
        });
    }

    private void send(final Consumer<CoordinatorResponse> onResponse) {
        connection.query(request(Opcode.WATCH), this::isWanted, ofQuery -> {
            if (ofQuery.status() == ResponseStatus.OK
                    || ofQuery.text().equals(CoordinatorConnection.REPLACED)) {
                onResponse.accept(ofQuery);
            } else {
                sendAsCommand(ofQuery, onResponse);
            }
        });
    }

    private void sendAsCommand(final CoordinatorResponse ofQuery,
            final Consumer<CoordinatorResponse> onResponse) {
        final Runnable again = () -> send(onResponse);
        connection.command(request(Opcode.WATCH), this::isWanted, again, response -> {
            if (response.status() == ResponseStatus.OK) {
                onResponse.accept(response);
            } else if (ofQuery.status() == ResponseStatus.BEHIND) {
                connection.retry(this::isWanted, again);
            } else {
                onResponse.accept(response.text().equals(ofQuery.text()) ? response
                        : CoordinatorResponse.refused(
                                response.text() + " (" + ofQuery.text() + ")"));
            }
        });
    }

    /** Starts to renew the subscription. If that fails, the watch notices when its feed is gone. */
    void keepRenewing() {
        connection.after(RENEW_NS, () -> {
            if (!isClosed) {
                subscribe(response -> keepRenewing());
            }
        });
    }

    /** Unsubscribes in the background. If that fails, the subscription expires. Idempotent. */
    void close() {
        if (!isClosed) {
            isClosed = true;
            closedNs = connection.scheduler.nanoTime();
            unsubscribeIfAnswered();
        }
    }

    private void unsubscribeIfAnswered() {
        if (unanswered == 0) {
            connection.query(request(Opcode.UNWATCH), this::isWanted, response -> {
                if (response.status() == ResponseStatus.BEHIND) {        // it was not logged
                    connection.command(request(Opcode.UNWATCH), this::isWanted, ignored -> {});
                }
            });
        }
    }
}
