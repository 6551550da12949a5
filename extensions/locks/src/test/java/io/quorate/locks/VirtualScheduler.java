package io.quorate.locks;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Runs timers and callbacks on a test's thread, when the test lets time pass. */
final class VirtualScheduler implements Scheduler {
    private record Due(long atNs, long number, Runnable action) {
    }

    final List<String> warnings = new CopyOnWriteArrayList<>();
    boolean hasThreads = true;
    private final Queue<Due> due = new PriorityQueue<>(
            Comparator.comparingLong(Due::atNs).thenComparingLong(Due::number));
    private long nowNs;
    private long count;

    @Override
    public synchronized long nanoTime() {
        return nowNs;
    }

    @Override
    public long wallMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime());
    }

    @Override
    public synchronized void after(final long delayNs, final Runnable action) {
        due.add(new Due(nowNs + delayNs, count++, action));
    }

    @Override
    public void execute(final Runnable userCode) {
        if (!hasThreads) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        after(0, userCode);
    }

    @Override
    public void warn(final String text) {
        warnings.add(text);
    }

    /** Moves the clock in one step, and runs what is due then. */
    synchronized void advance(final long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        while (!due.isEmpty() && due.peek().atNs <= nowNs) {
            due.remove().action.run();
        }
    }
}
