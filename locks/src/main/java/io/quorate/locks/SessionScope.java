package io.quorate.locks;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * What a {@link Session} and its successors have begun, and the order in which it is closed.
 * Callers hold the connection's monitor, except to close something.
 */
final class SessionScope {
    final SessionSuccession sessions;
    private final SessionKeepAlive first;
    private final CoordinatorConnection connection;
    private final OwnerLivenessPort listener;            // null if it does not listen
    private final Set<LeaderThread> leaders = new LinkedHashSet<>();
    private final Set<Registration> readers = new LinkedHashSet<>();
    private boolean isClosed;

    SessionScope(final SessionSuccession sessions, final OwnerLivenessPort listener) {
        this.sessions = sessions;
        this.listener = listener;
        first = sessions.current();
        connection = sessions.connection;
    }

    Registration addLeader(final LeaderThread leader) {
        return add(leaders, leader, leader::close);
    }

    Registration addReader(final Registration reader) {
        return add(readers, reader, reader::close);
    }

    private <T> Registration add(final Set<T> open, final T begun, final Runnable close) {
        open.add(begun);
        return () -> {
            close.run();
            synchronized (connection) {
                open.remove(begun);
            }
        };
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        final List<Runnable> closings = new ArrayList<>();
        synchronized (connection) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            readers.forEach(reader -> closings.add(reader::close));
            leaders.forEach(leader -> closings.add(leader::close));
            leaders.forEach(LeaderThread::beginClose);
        }
        try {
            endAfter(closings);
        } catch (final IllegalStateException cannotWait) {
            connection.scheduler.execute(() -> endAfter(closings));
            throw cannotWait;
        }
    }

    private void endAfter(final List<Runnable> closings) {
        closings.forEach(Runnable::run);
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        synchronized (connection) {
            if (!first.equals(sessions.current())) {
                first.close(() -> {});
            }
            sessions.current().close(() -> closed.complete(null));
        }
        UninterruptibleWaits.forRelease(closed, connection.guard);
        if (listener != null) {
            listener.close();
        }
    }
}
