package io.quorate.server.locks;

import io.quorate.internal.threads.Uninterrupted;
import io.quorate.server.cli.CommandOutput;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A user's command that must not outlive its lock. A run lasts until its whole job has ended; see
 * {@link JobGuard}. Nothing is killed while the lock is held.
 */
final class LockGuardedProcess {
    /** From TERM to KILL: half of the tenth by which the owner gives up before the cluster. */
    private static final int GRACES_PER_TIMEOUT = 20;
    /** What the rest of the job gets to end by itself, as the reader of a pipe does. */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long POLL_NS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

    private final GuardedCommandStarter starter;
    private final JobGuard guard;
    private final CommandOutput out;
    private Process process;                             // null unless its job runs
    private boolean hasGotTerm;
    private boolean isAskedToStop;

    LockGuardedProcess(final GuardedCommandStarter starter, final JobGuard guard,
            final CommandOutput out) {
        this.starter = starter;
        this.guard = guard;
        this.out = out;
    }

    /**
     * Runs the command until its job has ended, and returns its exit code. Ends the job if
     * {@code lost} completes or the thread is interrupted.
     *
     * @throws InterruptedException unless the user had asked the command to stop anyway
     */
    int run(final long token, final Duration sessionTimeout, final CompletableFuture<?> lost)
            throws InterruptedException {
        final Duration grace = sessionTimeout.dividedBy(GRACES_PER_TIMEOUT);
        final Process started = start(token);
        boolean isEmpty = false;
        try {
            latchOf(CompletableFuture.anyOf(started.onExit(), lost)).await();
            isEmpty = awaitRest(lost);
        } catch (final InterruptedException e) {
            endJob(started, grace);
            isEmpty = true;
            if (!isAskedToStop()) {
                throw e;
            }
        } finally {
            if (!isEmpty) {
                endJob(started, grace);
            }
            forgetJob();
        }
        return started.exitValue();
    }

    private synchronized Process start(final long token) throws InterruptedException {
        if (Thread.interrupted() || isAskedToStop) {
            throw new InterruptedException();
        }
        process = starter.start(token, guard);
        out.markPartlyDone();
        hasGotTerm = false;
        return process;
    }

    /** Waits for what the command has left behind; returns false if the lock is lost first. */
    private boolean awaitRest(final CompletableFuture<?> lost) throws InterruptedException {
        final CountDownLatch onLoss = latchOf(lost);
        final long beganNs = System.nanoTime();
        boolean hasExplained = false;
        while (!lost.isDone() && guard.isJobRunning()) {
            final long waitedNs = System.nanoTime() - beganNs;
            if (waitedNs > LINGER_NS) {
                onLingering(hasExplained);
                hasExplained = true;
            }
            onLoss.await(pollNs(waitedNs), TimeUnit.NANOSECONDS);
        }
        return !lost.isDone();
    }

    private static CountDownLatch latchOf(final CompletableFuture<?> event) {
        final CountDownLatch latch = new CountDownLatch(1);
        var _ = event.thenRun(latch::countDown);
        return latch;
    }

    private static long pollNs(final long waitedNs) {
        return Math.min(POLL_NS_MIN + waitedNs / 10, POLL_NS_MAX);
    }

    private synchronized void onLingering(final boolean hasExplained) {
        if (isAskedToStop || process.exitValue() != 0) {
            terminateOnce();
        }
        if (!hasExplained) {
            out.noteWithoutBlocking("the command has ended, but processes that it started still run"
                    + " (see \"ps -s " + process.pid() + "\"); "
                    + (hasGotTerm ? "they were sent TERM, and " : "")
                    + "the lock is kept until they end");
        }
    }

    private synchronized void terminateOnce() {
        if (!hasGotTerm) {
            hasGotTerm = true;
            guard.signalJob("TERM");
        }
    }

    private void endJob(final Process started, final Duration grace) {
        final long beganNs = System.nanoTime();
        terminateOnce();
        boolean hasExplained = false;
        while (started.isAlive() || guard.isJobRunning()) {
            final long waitedNs = System.nanoTime() - beganNs;
            if (waitedNs > grace.toNanos()) {
                guard.signalJob("KILL");
            }
            if (waitedNs > grace.toNanos() + LINGER_NS && !hasExplained) {
                hasExplained = true;
                out.noteWithoutBlocking("the lock is lost, but processes of the command have"
                        + " survived KILL, perhaps because they belong to another user; stop them"
                        + " yourself (see \"ps -s " + started.pid() + "\")");
            }
            Uninterrupted.run(() -> LockSupport.parkNanos(pollNs(waitedNs)));
        }
    }

    private synchronized void forgetJob() {
        process = null;
        guard.setJob(0);
    }

    private synchronized boolean isAskedToStop() {
        return isAskedToStop;
    }

    /** Sends the job a signal that ends work, and starts no more; false if nothing runs. */
    synchronized boolean stop(final String signal) {
        isAskedToStop = true;
        hasGotTerm |= signal.equals("TERM");
        return signalJob(signal);
    }

    /** Sends the job a signal; returns false if nothing runs. */
    synchronized boolean signalJob(final String signal) {
        if (process != null) {
            guard.signalJob(signal);
        }
        return process != null;
    }

    /** Sends a signal to the command alone; returns false if it does not run. */
    synchronized boolean signalCommand(final String signal) {
        final boolean isRunning = process != null && process.isAlive();
        if (isRunning) {
            guard.signalCommand(signal);
        }
        return isRunning;
    }
}
