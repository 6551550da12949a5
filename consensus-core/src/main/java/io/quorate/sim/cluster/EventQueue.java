package io.quorate.sim.cluster;

import java.util.Arrays;

/**
 * Virtual time: what will happen, in order of its time and then of when it was planned, so that
 * nothing is left to chance. Time moves only from one event to the next.
 *
 * <p>A binary heap in arrays: each event is at most as early as the two at twice its place.
 */
public final class EventQueue {
    private long[] times = new long[1 << 10];            // the first one's place is 1
    private long[] sequences = new long[1 << 10];
    private Runnable[] events = new Runnable[1 << 10];
    private int size;
    private long nowNs;
    private long sequence;
    private long happened;

    /** Nanoseconds since the simulation began. */
    public long nowNs() {
        return nowNs;
    }

    /** Schedules an event; one in the past runs at once. */
    public void at(final long timeNs, final Runnable event) {
        if (++size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            sequences = Arrays.copyOf(sequences, 2 * size);
            events = Arrays.copyOf(events, 2 * size);
        }
        rise(size, Math.max(timeNs, nowNs), sequence++, event);
    }

    /** Schedules an event {@code delayNs} from now. */
    public void after(final long delayNs, final Runnable event) {
        at(nowNs + delayNs, event);
    }

    /**
     * Runs the next event and returns true. If none is due by {@code untilNs}, only advances the
     * time to {@code untilNs}.
     */
    public boolean next(final long untilNs) {
        if (size == 0 || times[1] > untilNs) {
            nowNs = Math.max(nowNs, untilNs);
            return false;
        }
        final Runnable next = events[1];
        nowNs = times[1];
        final int last = size--;
        final Runnable moved = events[last];
        events[last] = null;
        if (size > 0) {
            sink(times[last], sequences[last], moved);
        }
        happened++;
        next.run();
        return true;
    }

    /** Runs all events that are due by {@code untilNs}, and advances the time to it. */
    public void runUntil(final long untilNs) {
        while (next(untilNs)) {
            // each event may plan more
        }
    }

    /**
     * Inserts an event into the heap at position {@code from}, and moves it up past later events.
     */
    private void rise(final int from, final long timeNs, final long number,
            final Runnable event) {
        int at = from;
        while (at > 1 && isBefore(timeNs, number, at / 2)) {
            move(at / 2, at);
            at /= 2;
        }
        put(at, timeNs, number, event);
    }

    /** Inserts an event at the top of the heap, and moves it down past earlier events. */
    private void sink(final long timeNs, final long number, final Runnable event) {
        int at = 1;
        while (2 * at <= size) {
            final int left = 2 * at;
            final int earlier = left < size && isBefore(times[left + 1], sequences[left + 1], left)
                    ? left + 1 : left;
            if (isBefore(timeNs, number, earlier)) {
                break;
            }
            move(earlier, at);
            at = earlier;
        }
        put(at, timeNs, number, event);
    }

    private boolean isBefore(final long timeNs, final long number, final int place) {
        return timeNs < times[place] || timeNs == times[place] && number < sequences[place];
    }

    private void move(final int from, final int to) {
        put(to, times[from], sequences[from], events[from]);
    }

    private void put(final int at, final long timeNs, final long number, final Runnable event) {
        times[at] = timeNs;
        sequences[at] = number;
        events[at] = event;
    }

    /** How many events have happened. */
    public long happened() {
        return happened;
    }
}
