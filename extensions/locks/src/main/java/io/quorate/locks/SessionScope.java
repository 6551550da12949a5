package io.quorate.locks;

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
    private boolean hasEnded;

    SessionScope(final SessionSuccession sessions, final OwnerLivenessPort listener) {
        this.sessions = sessions;
        this.listener = listener;
        first = sessions.current();
        connection = sessions.connection;
    }

    /** A leader stays listed until its lock is released, also if it has closed itself. */
    Registration addLeader(final LeaderThread leader) {
        leaders.add(leader);
        leader.compete(() -> leaders.remove(leader));
        return leader::close;
    }

    Watch addReader(final Watch reader) {
        readers.add(reader);
        return new Watch() {
            @Override
            public CompletableFuture<String> failure() {
                return reader.failure();
            }

            @Override
            public void close() {
                reader.close();
                synchronized (connection) {
                    readers.remove(reader);
                }
            }
        };
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Each caller takes all steps, so that none returns while another is half way. */
    void close() {
        final List<Registration> closingReaders;
        final List<LeaderThread> closingLeaders;
        synchronized (connection) {
            if (hasEnded) {
                return;
            }
            isClosed = true;
            closingReaders = List.copyOf(readers);
            closingLeaders = List.copyOf(leaders);
            closingLeaders.forEach(LeaderThread::beginClose);
        }
        closingReaders.forEach(Registration::close);
        final Runnable inBackground = () -> endAfter(closingLeaders);
        if (closingLeaders.stream().anyMatch(LeaderThread::isCurrent)) {
            connection.deliver(inBackground, () -> {});
            return;
        }
        try {
            endAfter(closingLeaders);
        } catch (final IllegalStateException cannotWait) {
            connection.deliver(inBackground, () -> {});
            throw cannotWait;
        }
    }

    private void endAfter(final List<LeaderThread> closing) {
        closing.forEach(LeaderThread::close);
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        synchronized (connection) {
            if (!first.equals(sessions.current())) {
                first.close(() -> {});
            }
            sessions.current().close(() -> closed.complete(null));
        }
        UninterruptibleWaits.forRelease(closed, connection.guard);
        if (markEnded() && listener != null) {
            listener.close();
        }
    }

    /** Returns true for the first caller. */
    private boolean markEnded() {
        synchronized (connection) {
            final boolean isFirst = !hasEnded;
            hasEnded = true;
            return isFirst;
        }
    }
}
