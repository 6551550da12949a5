package io.quorate.transport.aeron;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Lets the thread of one transport sleep until the media driver's own thread has received
 * something. As a thread that runs the driver does, it polls first while messages follow each other
 * closely ({@link PollBeforeSleep}).
 */
final class InputSignal {
    private final PollBeforeSleep polling = new PollBeforeSleep(System::nanoTime, Thread::yield);
    private final BooleanSupplier isRaisedNow = this::isRaised;
    private volatile boolean isRaised;
    private volatile Thread sleeper;

    /** Waits until the signal is raised or the timeout expires, and lowers it. For one thread. */
    void await(final long timeoutNs) {
        if (!polling.poll(isRaisedNow)) {
            sleeper = Thread.currentThread();
            if (!isRaised) {
                LockSupport.parkNanos(this, timeoutNs);
            }
            sleeper = null;
        }
        isRaised = false;                                // the caller now looks for its work
        polling.onWaitEnded(System.nanoTime());
    }

    private boolean isRaised() {
        return isRaised;
    }

    /** Ends the wait, or the next one. Any thread may call it. */
    void raise() {
        isRaised = true;
        LockSupport.unpark(sleeper);                     // does nothing for null
    }
}
