package io.quorate.internal.sim.events;

import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Virtual time: what will happen, in order of its time and then of when it was planned, so that
 * nothing is left to chance. Time moves only from one event to the next.
 */
public final class EventQueue {
    private record Planned(long timeNs, long order, Runnable event) implements Comparable<Planned> {
        @Override
        public int compareTo(final Planned other) {
            return timeNs != other.timeNs ? Long.compare(timeNs, other.timeNs)
                    : Long.compare(order, other.order);
        }
    }

    private final Queue<Planned> planned = new PriorityQueue<>();
    private long nowNs;
    private long sequence;
    private long happened;

    /** Nanoseconds since the simulation began. */
    public long nowNs() {
        return nowNs;
    }

    /** Schedules an event; one in the past runs at once. */
    public void at(final long timeNs, final Runnable event) {
        planned.add(new Planned(Math.max(timeNs, nowNs), sequence++, event));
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
        if (planned.isEmpty() || planned.peek().timeNs > untilNs) {
            nowNs = Math.max(nowNs, untilNs);
            return false;
        }
        final Planned next = planned.remove();
        nowNs = next.timeNs;
        happened++;
        next.event.run();
        return true;
    }

    /** Runs all events that are due by {@code untilNs}, and advances the time to it. */
    public void runUntil(final long untilNs) {
        while (next(untilNs)) {
            // each event may plan more
        }
    }

    /** Runs all events of the next {@code durationNs}. */
    public void runFor(final long durationNs) {
        runUntil(nowNs + durationNs);
    }

    /** How many events have happened. */
    public long happened() {
        return happened;
    }
}
