package io.quorate.benchmarks.doctor;

import io.quorate.results.election.HostPauseLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Samples how long this host's threads stand still though they want to run, for minutes or days.
 * Two threads sleep for a millisecond at a time, as a member's own and its media driver's do: when
 * either is held up, the member sends nothing. Pauses that overlap count as one. It takes a few
 * percent of one processor.
 */
public final class HostPauseSampler {
    private static final int THREADS = 2;
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_NS = TimeUnit.HOURS.toNanos(1);

    private final Path hlog;
    private final Histogram pauses = new Histogram(LONGEST_NS, 2);
    private long beganNs;                    // of the newest pause, which may yet grow
    private long endedNs;

    private HostPauseSampler(final Path hlog) {
        this.hlog = hlog;
    }

    /**
     * Samples for that long. Each minute is written to the log when it ends, so an interruption
     * loses at most one.
     */
    public static void sample(final Path hlog, final Duration duration) {
        new HostPauseSampler(hlog).run(duration.toNanos());
    }

    /** Samples while three members commit at full speed, with their logs in that directory. */
    public static void sampleUnderLoad(final Path hlog, final Duration duration,
            final Path directory) {
        try (BusyCluster busy = new BusyCluster(directory)) {
            busy.start();
            sample(hlog, duration);
        }
    }

    private void run(final long durationNs) {
        final long startNs = System.nanoTime();
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            final Thread thread = new Thread(this::sleep, "quorate-pauses-" + i);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
        try {
            for (long leftNs = durationNs; leftNs > 0;
                    leftNs = durationNs - (System.nanoTime() - startNs)) {
                final long startMillis = System.currentTimeMillis();
                Thread.sleep(Math.max(1, TimeUnit.NANOSECONDS.toMillis(
                        Math.min(leftNs, INTERVAL_NS))));
                keep(startMillis, System.currentTimeMillis());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private void sleep() {
        while (!Thread.currentThread().isInterrupted()) {
            final long fromNs = System.nanoTime() + SLEEP_NS;
            LockSupport.parkNanos(SLEEP_NS);
            final long nowNs = System.nanoTime();
            if (nowNs - fromNs >= HostPauseLog.SHORTEST_NS) {
                add(fromNs, nowNs);
            }
        }
    }

    /** Adds a pause, or lengthens the newest one if the two overlap. */
    private synchronized void add(final long fromNs, final long toNs) {
        if (endedNs != 0 && fromNs - endedNs < 0) {
            beganNs = Math.min(beganNs, fromNs);
            endedNs = Math.max(endedNs, toNs);
            return;
        }
        record();
        beganNs = fromNs;
        endedNs = toNs;
    }

    private void record() {
        if (endedNs != 0) {
            pauses.recordValue(Math.min(LONGEST_NS, endedNs - beganNs));
            endedNs = 0;
        }
    }

    private synchronized void keep(final long startMillis, final long endMillis) {
        record();
        pauses.setStartTimeStamp(startMillis);
        pauses.setEndTimeStamp(endMillis);
        HostPauseLog.append(hlog, pauses);
        pauses.reset();
    }
}
