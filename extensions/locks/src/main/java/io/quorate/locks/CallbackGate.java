package io.quorate.locks;

import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.internal.threads.Uninterrupted;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs the callbacks of one watcher or observer, and none after it is closed. Closing waits for a
 * callback that is running. That wait has a limit, because the callback may need a lock that the
 * closing thread holds.
 */
final class CallbackGate {
    /** How long a callback gets before it is interrupted, and again after that. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    /** How long a client's or member's own thread waits, as all calls stand still meanwhile. */
    private static final long NEEDED_THREAD_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** The gate whose callback a thread is running. */
    private static final ThreadLocal<CallbackGate> CURRENT = new ThreadLocal<>();
    /** The gate that a thread is closing. */
    private static final Map<Thread, CallbackGate> CLOSING = new ConcurrentHashMap<>();

    private final CoordinatorConnection connection;
    private final String name;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile Thread running;                     // both are set under this monitor
    private volatile boolean isClosed;

    /** @param name for the log, such as "the observer of 'jobs'" */
    CallbackGate(final CoordinatorConnection connection, final String name) {
        this.connection = connection;
        this.name = name;
    }

    boolean isOpen() {
        return !isClosed;
    }

    /** Runs a callback unless the gate is closed, and logs what it throws. One at a time. */
    void run(final Runnable callback) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            running = Thread.currentThread();
        }
        try {
            CURRENT.set(this);
            SystemScheduler.logged(name, callback);
        } finally {
            CURRENT.remove();
            synchronized (this) {
                running = null;
            }
        }
    }

    /** Runs a part of the current callback as if it were a callback of its own. */
    static void runPart(final Runnable part) {
        final CallbackGate gate = CURRENT.get();
        if (gate == null) {                              // the application has called its watcher
            part.run();
        } else if (gate.isOpen()) {
            SystemScheduler.logged(gate.name, part);
        }
    }

    /** Reports a failure to {@code onFailure} and {@link #failure}, as one last callback. */
    void fail(final String reason, final Consumer<String> onFailure) {
        run(() -> {
            failure.complete(reason);
            runPart(() -> onFailure.accept(reason));
        });
    }

    /** See {@link Watch#failure}. */
    CompletableFuture<String> failure() {
        return failure.copy();
    }

    /** Lets no further callback begin. */
    synchronized void close() {
        isClosed = true;
    }

    /** Waits for the running callback of a closed gate. Do not hold the connection's monitor. */
    void awaitIdle() {
        CLOSING.put(Thread.currentThread(), this);
        try {
            final boolean isNeeded = connection.guard.conflict(false) != null;
            if (!(isNeeded ? await(NEEDED_THREAD_NS) : await(PATIENCE_NS) || interruptAndAwait())) {
                connection.scheduler.warn(name + " is closed, but its last callback is still"
                        + " running; close it from a thread that the callback does not wait for");
            }
        } finally {
            CLOSING.remove(Thread.currentThread());
        }
    }

    private boolean interruptAndAwait() {
        synchronized (this) {
            if (running != null) {
                running.interrupt();
            }
        }
        return await(PATIENCE_NS);
    }

    /** Returns false if the time has run out. */
    private boolean await(final long timeoutNs) {
        final long beganNs = connection.scheduler.nanoTime();
        while (isWorthWaiting()) {
            if (connection.scheduler.nanoTime() - beganNs > timeoutNs) {
                return false;
            }
            Uninterrupted.run(() -> LockSupport.parkNanos(POLL_NS));
        }
        return true;
    }

    /** False if no callback runs, or if it cannot return before the calling thread goes on. */
    private boolean isWorthWaiting() {
        final Thread callback = running;
        Thread awaited = callback;
        for (int left = CLOSING.size(); awaited != null && left > 0; left--) {
            if (awaited.equals(Thread.currentThread())) {
                return false;
            }
            final CallbackGate next = CLOSING.get(awaited);
            awaited = next == null ? null : next.running;
        }
        return callback != null && !ThreadJoiner.isExiting(callback);
    }
}
