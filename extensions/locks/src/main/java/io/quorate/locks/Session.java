package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.security.Right;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A process's presence in the cluster, which holds locks, leads and watches.
 * <pre>
 *   try (Session session = Session.open(client, "worker-17")) {
 *       session.lead("scheduler", term -&gt; runUntilInterrupted(term.token()));
 *       try (Lock lock = session.lock("invoice-4711")) {
 *           Store.of(client).put("invoice-4711", "paid", lock.condition());
 *       }
 *       session.watch("config/", change -&gt; reload(change.key(), change.value()));
 *   }
 * </pre>
 * It is kept alive in the background. If that fails for nine tenths of its timeout it is lost for
 * good, with its locks and keys, and its calls throw {@link SessionLostException}. What
 * {@link #lead}, {@link #observe} and {@link #watch} have begun goes on until it is closed.
 *
 * <p><b>Code that runs on after a pause does not know of the loss.</b> Only a {@link Condition} or
 * a token stops its writes.
 *
 * <p>With shards, a lock belongs to the shard of its name. A session of another shard throws an
 * {@link IllegalArgumentException} for it.
 *
 * <p>Any thread may call it. A call that waits for the cluster throws an
 * {@link IllegalStateException} on a thread that the answer needs, such as the client's own or the
 * leading member's.
 */
public final class Session implements AutoCloseable {
    private static final long OPEN_SECONDS = 30;

    private final SessionKeepAlive lease;
    private final CoordinatorConnection connection;
    private final Store store;
    private final SessionScope scope;

    Session(final SessionKeepAlive lease, final Store store, final SessionScope scope) {
        this.lease = lease;
        this.store = store;
        this.scope = scope;
        connection = lease.connection;
    }

    /**
     * Opens a session with a timeout of 10 s; see {@link SessionBuilder#open}.
     *
     * @param client the caller must close it, after the session
     * @param owner  a name for observers, such as a host's; it need not be unique
     */
    public static Session open(final QuorateClient client, final String owner) {
        return builder(client, owner).open();
    }

    /** Starts to set up a session. */
    public static SessionBuilder builder(final QuorateClient client, final String owner) {
        return new SessionBuilder(client, owner);
    }

    Session opened() {
        final CompletableFuture<String> failure = new CompletableFuture<>();
        synchronized (connection) {
            lease.onEnd(() -> failure.complete(lease.endReason()));
            lease.open(() -> failure.complete(null));
        }
        final String reason;
        try {
            reason = InterruptibleWaits.forCall(() -> failure.completeOnTimeout("for "
                    + OPEN_SECONDS + " s, the cluster did not answer within half of the session"
                    + " timeout", OPEN_SECONDS, TimeUnit.SECONDS));
        } catch (final CancellationException interrupted) {
            close();
            throw interrupted;
        }
        if (reason != null) {
            final Right missing = connection.missingRight();
            close();
            final String message = lease + " was not opened: " + reason;
            throw missing == null ? new IllegalStateException(message)
                    : new MissingRightException(missing, message);
        }
        return this;
    }

    /** Returns the number by which {@link LockAdmin} knows this session. */
    public long id() {
        synchronized (connection) {
            return lease.id();
        }
    }

    /** Returns the timeout in effect, which the members' limit may have cut. */
    public Duration timeout() {
        return Duration.ofNanos(lease.timeoutNs);
    }

    /** Whether the session is still open. It may be lost at any moment after this returns. */
    public boolean isOpen() {
        synchronized (connection) {
            return lease.isAlive() && !scope.isClosed();
        }
    }

    /**
     * Registers a handler that gets the reason when the session is lost, or at once if it is
     * already. It runs once, on another thread.
     */
    public void onLost(final Consumer<String> handler) {
        synchronized (connection) {
            lease.onEnd(() -> {
                final String reason = lease.endReason();
                if (!scope.isClosed()) {
                    connection.deliver(() -> handler.accept(reason), () -> {});
                }
            });
        }
    }

    /**
     * Waits for a lock, which is granted in the order of the requests. It is not reentrant: a
     * second call waits for the first one's release, even in the same session.
     *
     * @throws InterruptedException  the place in the queue is given up
     * @throws IllegalStateException if the cluster refuses, as when its state is full
     */
    public Lock lock(final String name) throws InterruptedException {
        return acquire(name, Opcode.LOCK, Long.MAX_VALUE).orElseThrow();
    }

    /** Takes a lock if it is free. */
    public Optional<Lock> tryLock(final String name) throws InterruptedException {
        return acquire(name, Opcode.TRY_LOCK, Long.MAX_VALUE);
    }

    /** Waits for a lock for at most {@code timeout}, including the round trip to the cluster. */
    public Optional<Lock> tryLock(final String name, final Duration timeout)
            throws InterruptedException {
        return timeout.isZero() ? tryLock(name)
                : acquire(name, Opcode.LOCK, TimeUnit.NANOSECONDS.convert(timeout));
    }

    private Optional<Lock> acquire(final String name, final Opcode op,
            final long timeoutNs)
            throws InterruptedException {
        final LockRequest claim = new LockRequest(lease, checked(name));
        connection.guard.check();
        final CountDownLatch decided = new CountDownLatch(1);
        synchronized (connection) {
            requireOpen();
            claim.request(op, decided::countDown);
        }
        try {
            decided.await(timeoutNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            synchronized (connection) {
                claim.release(() -> {});
            }
            throw e;
        }
        return lockOf(claim);
    }

    private String checked(final String lockName) {
        return LockNameValidator.lockIn(store.shard(), lockName);
    }

    private Optional<Lock> lockOf(final LockRequest claim) {
        synchronized (connection) {
            if (claim.isHeld()) {
                return Optional.of(new Lock(claim));
            }
            claim.release(() -> {});
            requireOpen();
            if (claim.refusal() != null) {
                throw new IllegalStateException("the lock '" + claim.name + "' was refused: "
                        + claim.refusal());
            }
            return Optional.empty();
        }
    }

    /**
     * Joins the election for the leadership {@code name}, and returns at once. {@code leader} runs
     * for each term that this process wins. After a term the process queues again, with a new
     * session if this one was lost; see {@link Term#session}.
     *
     * @return a registration; closing it ends the term, interrupts {@code leader} and waits until
     *         it has returned, for one session timeout at most
     */
    public Registration lead(final String name, final Leader leader) {
        checked(name);
        synchronized (connection) {
            requireOpen();
            final LeaderThread thread = new LeaderThread(scope.sessions, name, leader,
                    held -> held.equals(lease) ? this : new Session(held, store, scope));
            return scope.addLeader(thread);
        }
    }

    /**
     * Tells {@code observer} who holds the lock or leadership {@code name}: once now, and after
     * each change. Calls come one at a time on another thread, and may skip a holder that came and
     * went.
     */
    public Watch observe(final String name, final Consumer<Optional<Holder>> observer) {
        final LockHolderWatch observation =
                new LockHolderWatch(connection, checked(name), observer);
        return register(observation, observation::start);
    }

    /**
     * Reports the current state of the keys with {@code prefix}, then each change, once and in
     * order.
     */
    public Watch watch(final String prefix, final Watcher watcher) {
        return watch(prefix, 0, watcher);
    }

    /**
     * Resumes an earlier watch of {@code prefix}, reporting each change after {@code version}.
     * Starts with the current state if {@code version} is 0. If changes are no longer known, the
     * watch fails, unless the watcher overrides {@link Watcher#onState}.
     */
    public Watch watch(final String prefix, final long version, final Watcher watcher) {
        return watch(LockNameValidator.watchedPrefix(prefix), version, watcher);
    }

    private Watch watch(final WatchedKeys keys, final long version, final Watcher watcher) {
        final KeyChangePoller watch = new KeyChangePoller(connection,
                LockNameValidator.keysIn(store.shard(), keys), version, watcher);
        return register(watch, watch::start);
    }

    /** As {@link #watch(String, Watcher)}, for one key. */
    public Watch watchKey(final String key, final Watcher watcher) {
        return watchKey(key, 0, watcher);
    }

    /** As {@link #watch(String, long, Watcher)}, for one key. */
    public Watch watchKey(final String key, final long version, final Watcher watcher) {
        return watch(LockNameValidator.watchedKey(key), version, watcher);
    }

    private Watch register(final Watch reader, final Runnable start) {
        synchronized (connection) {
            requireOpen();
            start.run();
            return scope.addReader(reader);
        }
    }

    /**
     * Puts a key into the {@link Store}. The key is removed when this session ends, unless it is
     * put again.
     */
    public void put(final String key, final String value) {
        put(key, value.getBytes(UTF_8));
    }

    /** Puts a key with a binary value. The key is removed when this session ends. */
    public void put(final String key, final byte[] value) {
        final long id;
        synchronized (connection) {
            requireOpen();
            id = lease.id();
        }
        final CoordinatorResponse response = store.write(Store.putOf(key, value).withSession(id));
        if (response.status() == ResponseStatus.NO_SESSION) {
            synchronized (connection) {
                lease.onRefusal(response);
                requireOpen();
            }
        }
        Store.replyOf(response);
    }

    private void requireOpen() {
        if (scope.isClosed()) {
            throw new SessionLostException(lease + " has ended because it was closed", false);
        }
        if (!lease.isAlive()) {
            throw new SessionLostException(lease + " has ended because " + lease.endReason()
                    + (lease.equals(scope.sessions.current()) ? ""
                            : "; a leader continues in a new session, which term.session()"
                                    + " returns"), lease.hasTimedOut());
        }
    }

    /**
     * Ends all watches and terms, and then frees the session's locks and keys. It waits for the
     * leaders to return, for one session timeout at most. If a leader calls it, the locks and keys
     * are freed when that leader has returned. Idempotent.
     */
    @Override
    public void close() {
        scope.close();
    }

    @Override
    public String toString() {
        return lease.toString();
    }
}
