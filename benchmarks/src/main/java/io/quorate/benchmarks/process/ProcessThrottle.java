package io.quorate.benchmarks.process;

import io.quorate.ThreadJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses a process, or slows it down: a thread then stops and resumes it in turns. The process is
 * resumed when this is closed. One thread calls the methods.
 */
final class ProcessThrottle implements AutoCloseable {
    private static final int STILL_PER_GOING = 9;
    private static final long GOING_NS_MIN = TimeUnit.MILLISECONDS.toNanos(2);

    private final OrphanGuard guard;
    private boolean isPaused;
    private boolean isResting;                           // in its turn, for it is slow
    private boolean isStopped;                           // what it was told last
    private Thread turns;                                // null while it is not slow
    private volatile long slownessNs;
    private volatile IllegalStateException failure;

    /** Takes the guard of a running process, which sends the signals. */
    ProcessThrottle(final OrphanGuard guard) {
        this.guard = guard;
    }

    /** Returns how long a throttled process runs between pauses of {@code stillNs}. */
    static long goingNs(final long stillNs) {
        return Math.max(GOING_NS_MIN, stillNs / STILL_PER_GOING);
    }

    /** Pauses the process, or resumes it. */
    synchronized void pause(final boolean isStill) {
        isPaused = isStill;
        signal();
    }

    boolean isPaused() {
        return isPaused;
    }

    private synchronized void rest(final boolean isStill) {
        isResting = isStill;
        signal();
    }

    private void signal() {
        final boolean isWanted = isPaused || isResting;
        final String signal = isWanted ? "STOP" : "CONT";
        if (isWanted != isStopped && !guard.signal(signal)) {
            throw new IllegalStateException("process " + guard + " cannot be sent SIG" + signal);
        }
        isStopped = isWanted;
    }

    /** Pauses the process repeatedly for {@code byNs} each time; 0 ends the throttling. */
    void slow(final long byNs) {
        slownessNs = byNs;
        if (byNs > 0 && turns == null) {
            turns = new Thread(this::takeTurns, "quorate-scenario-slow");
            turns.setDaemon(true);
            turns.start();
        } else if (byNs == 0 && turns != null) {
            endTurns();
            requireWorks();
            rest(false);
        }
    }

    private void takeTurns() {
        try {
            for (long byNs = slownessNs; byNs > 0; byNs = slownessNs) {
                rest(true);
                await(byNs);
                rest(false);
                await(goingNs(byNs));
            }
        } catch (final IllegalStateException e) {
            failure = e;
        }
    }

    private void await(final long spanNs) {
        final long endNs = System.nanoTime() + spanNs;
        for (long leftNs = spanNs; leftNs > 0 && slownessNs > 0;
                leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    /**
     * Throws if the process could not be slowed down.
     *
     * @throws IllegalStateException if a signal to stop or resume it has failed
     */
    void requireWorks() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Resumes the process, if it still runs. Idempotent. */
    @Override
    public void close() {
        endTurns();
        if (isStopped) {
            guard.signal("CONT");
            isStopped = false;
        }
    }

    private void endTurns() {
        slownessNs = 0;
        if (turns != null) {
            LockSupport.unpark(turns);
            ThreadJoiner.awaitEnd(turns);
            turns = null;
        }
    }
}
