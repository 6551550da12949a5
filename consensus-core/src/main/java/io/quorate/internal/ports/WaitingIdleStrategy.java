package io.quorate.internal.ports;

import io.quorate.port.Wakeable;
import java.lang.invoke.VarHandle;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Waits in the kernel until a message arrives or another thread calls {@link #wake}. Falls back to
 * another strategy where the transport cannot wait. For one thread.
 *
 * <p>Compared with sleeping for some microseconds at a time, a datagram is handled as soon as it
 * arrives, and an idle thread needs hardly any processor time.
 */
public final class WaitingIdleStrategy implements IdleStrategy {
    /** A selector waits for whole milliseconds. */
    private static final long WAIT_NS_MIN = 1_000_000;
    /** The longest wait: timers of a media driver and requests of operators wake no thread. */
    private static final long WAIT_NS_MAX = 20_000_000;

    private final Wakeable place;
    private final LongSupplier idleNs;
    private final IdleStrategy otherwise;
    private volatile boolean isWaiting;

    /**
     * A strategy for the thread that owns that transport.
     *
     * @param idleNs    nanoseconds until the next deadline; 0 if a request is queued
     * @param otherwise the strategy to fall back to
     */
    public WaitingIdleStrategy(final Wakeable place, final LongSupplier idleNs,
            final IdleStrategy otherwise) {
        this.place = place;
        this.idleNs = idleNs;
        this.otherwise = otherwise;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    /**
     * Waits for work. The waiting flag is set before the queue is checked, so no wake-up is lost.
     */
    @Override
    public void idle() {
        isWaiting = true;
        final long waitNs = Math.min(idleNs.getAsLong(), WAIT_NS_MAX);
        final boolean hasWaited = waitNs >= WAIT_NS_MIN && place.await(waitNs);
        isWaiting = false;
        if (!hasWaited) {
            otherwise.idle();
        }
    }

    @Override
    public void reset() {
        otherwise.reset();
    }

    /** Ends the wait. Call it, from any thread, after adding to a queue that the thread reads. */
    public void wake() {
        VarHandle.fullFence();                   // the queue is written before the flag is read
        if (isWaiting) {
            place.wake();
        }
    }

    @Override
    public String alias() {
        return "waiting";
    }
}
