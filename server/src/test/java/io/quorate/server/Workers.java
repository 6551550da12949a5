package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.locks.LockLostException;
import io.quorate.locks.SessionLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.function.Executable;

/** Repeats the steps of a load on threads, pauses them for checks, and keeps the first failure. */
final class Workers {
    private static final int PAUSE_NS_MAX = 80_000_000;
    /** The first step may have begun before the wait. */
    private static final int STEPS_OF_PROGRESS = 2;

    private final ReadWriteLock pause = new ReentrantReadWriteLock(true);
    private final Map<String, Long> steps = new ConcurrentHashMap<>();
    private final AtomicReference<AssertionError> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Random random;
    private volatile boolean isStopping;

    Workers(final long seed) {
        random = new Random(seed);
    }

    void repeat(final String name, final Executable step) {
        expect(name);
        final Thread thread = new Thread(() -> {
            while (!isStopping && failure.get() == null) {
                step(name, step);
            }
        }, name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Makes {@link #awaitProgress} wait for steps of that name. */
    void expect(final String name) {
        steps.put(name, 0L);
    }

    /** Runs one step on this thread, and then rests for a moment. */
    void step(final String name, final Executable step) {
        pause.readLock().lock();
        try {
            guard(name, () -> {
                step.execute();
                steps.merge(name, 1L, Long::sum);
            });
        } finally {
            pause.readLock().unlock();
        }
        LockSupport.parkNanos(random.nextInt(PAUSE_NS_MAX));
    }

    /** Keeps what a callback throws, because the library would only log it. */
    void guard(final String name, final Executable code) {
        try {
            code.execute();
        } catch (final LockLostException | SessionLostException e) {
            // No progress. CheckedOwners checks whether the loss had a reason.
        } catch (final Throwable e) {
            final boolean hasTermEnded = e.getCause() instanceof InterruptedException;
            if (!(isStopping || hasTermEnded) || e instanceof AssertionError) {
                failure.compareAndSet(null, new AssertionError(name + ": " + e, e));
            }
        }
    }

    /** Waits for a condition, but fails as soon as a worker has failed. */
    void await(final String what, final BooleanSupplier condition) {
        Eventually.until(what, () -> failure.get() != null || condition.getAsBoolean());
        check();
    }

    void awaitProgress() {
        Map.copyOf(steps).forEach((name, before) -> await("progress of " + name,
                () -> steps.get(name) >= before + STEPS_OF_PROGRESS));
    }

    /** Runs a check while no step is under way. */
    void whilePaused(final Runnable check) throws InterruptedException {
        assertTrue(pause.writeLock().tryLock(2, TimeUnit.MINUTES), "a step does not end");
        try {
            check();
            check.run();
        } finally {
            pause.writeLock().unlock();
        }
    }

    /** From now on calls may fail, because their cluster or client goes away. Checks may not. */
    void beginStop() {
        isStopping = true;
    }

    void awaitStop() {
        threads.forEach(thread -> await("the end of " + thread.getName(), () -> !thread.isAlive()));
    }

    private void check() {
        if (failure.get() != null) {
            throw failure.get();
        }
    }
}
