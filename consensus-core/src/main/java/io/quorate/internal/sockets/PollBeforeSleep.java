package io.quorate.internal.sockets;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Polls for a message before the thread sleeps, while messages follow each other closely. Waking
 * a thread, and the processor that has halted under it, takes longer than handling a message. For
 * one thread.
 *
 * <p>It yields between polls, since the sender may be waiting for this very processor. But a thread
 * that yields to one that computes, such as a compiler, gets the processor back only after
 * milliseconds, while a sleeping thread gets it as soon as it is woken. So a slow yield suspends
 * polling, and each further one that follows soon suspends it twice as long.
 */
public final class PollBeforeSleep {
    /** The longest poll: the default of Linux's halt polling. Longer ones gained little. */
    static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(200);
    /** Polling starts after this many short waits: more than a round of heartbeats brings. */
    public static final int SHORT_WAITS_MIN = 16;
    /** A yield that takes this long gave the processor to a thread that computes. */
    static final long SLOW_YIELD_NS = TimeUnit.MILLISECONDS.toNanos(1);
    static final long SUSPENSION_NS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    static final long SUSPENSION_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    /** A slow yield within this time after a suspension has the same cause. */
    static final long PROBATION_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int SHORT_WAITS_MAX = 4 * SHORT_WAITS_MIN;

    private final NanoClock clock;
    private final Runnable yielder;
    private int shortWaits;                      // each long wait halves it
    private long beganNs;                        // of the current wait
    private long resumeNs;                       // when the last suspension ends
    private long suspensionNs;

    public PollBeforeSleep(final NanoClock clock, final Runnable yielder) {
        this.clock = clock;
        this.yielder = yielder;
        resumeNs = clock.nanoTime();
    }

    /** Polls briefly for input; returns false if there is none, and the caller should sleep. */
    public boolean poll(final BooleanSupplier hasNews) {
        beganNs = clock.nanoTime();
        if (shortWaits < SHORT_WAITS_MIN || beganNs - resumeNs < 0) {
            return false;
        }
        long nowNs = beganNs;
        while (nowNs - beganNs < POLL_NS) {
            final long yieldedNs = nowNs;
            yielder.run();
            final boolean isFound = hasNews.getAsBoolean();
            nowNs = clock.nanoTime();
            if (nowNs - yieldedNs >= SLOW_YIELD_NS) {
                suspend(yieldedNs, nowNs);
            }
            if (isFound) {
                return true;
            }
        }
        return false;
    }

    private void suspend(final long yieldedNs, final long nowNs) {
        final long doubledNs = yieldedNs - resumeNs < PROBATION_NS ? 2 * suspensionNs : 0;
        suspensionNs = Math.max(SUSPENSION_NS_MIN, Math.min(doubledNs, SUSPENSION_NS_MAX));
        resumeNs = nowNs + suspensionNs;
    }

    /** Records that the wait has ended, after a poll or after a sleep. */
    public void onWaitEnded(final long nowNs) {
        shortWaits = nowNs - beganNs < POLL_NS ? Math.min(shortWaits + 1, SHORT_WAITS_MAX)
                : shortWaits / 2;
    }
}
