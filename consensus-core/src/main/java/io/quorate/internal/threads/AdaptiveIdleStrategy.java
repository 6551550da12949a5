package io.quorate.internal.threads;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Polls on after work only while that has paid of late, and sleeps otherwise: what hypervisors call
 * adaptive halt polling.
 *
 * <p>A poll of sockets costs several system calls, so polling on after each datagram keeps an idle
 * node's threads half busy, at the expense of all who share its cores; a sleep costs the next
 * datagram its overshoot. Which is dearer depends on how soon work tends to follow work, so that is
 * what decides: a lull that ended within the first sleep earns more polls for the next one, and a
 * longer one halves them. For one thread.
 */
public final class AdaptiveIdleStrategy implements IdleStrategy {
    /**
     * Idle cycles in a row before a sleep. None of them yields: Linux may give a thread that did so
     * its processor back only tens of milliseconds later, a sleeping one at once.
     */
    private static final int POLLS_MAX = 8;

    private static final long SLEEP_NS_MIN = 1_000;
    private static final long SLEEP_NS_MAX = 100_000;

    private int pollsAllowed;
    private int polls;
    private int sleeps;
    private long sleepNs = SLEEP_NS_MIN;

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (polls < pollsAllowed) {
            polls++;
            Thread.onSpinWait();
        } else {
            sleeps++;
            LockSupport.parkNanos(sleepNs);
            sleepNs = Math.min(2 * sleepNs, SLEEP_NS_MAX);
        }
    }

    @Override
    public void reset() {
        if (sleeps > 0) {
            pollsAllowed = sleeps == 1 ? Math.min(2 * pollsAllowed + 1, POLLS_MAX)
                    : pollsAllowed / 2;
            sleeps = 0;
            sleepNs = SLEEP_NS_MIN;
        }
        polls = 0;
    }

    /** How often in a row {@link #idle()} would now yield before it sleeps. */
    int pollsAllowed() {
        return pollsAllowed;
    }

    @Override
    public String alias() {
        return "adaptive";
    }
}
