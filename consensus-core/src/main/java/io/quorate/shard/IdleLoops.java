package io.quorate.shard;

import io.quorate.port.Wakeable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets the loops of a node sleep while they have no work, however many there are. Only one thread
 * at a time may use the transport, so the loop that goes idle last waits for it, and the others
 * park. A loop that runs reads the transport for all, and wakes those for which frames have come.
 * When a parked loop resumes, it ends the other one's wait, because it will need the transport.
 */
final class IdleLoops {
    private final Wakeable transport;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicReference<Loop> atTransport = new AtomicReference<>();

    IdleLoops(final Wakeable transport) {
        this.transport = transport;
    }

    /** Adds the loop that {@code thread} runs. It counts as running until it waits or leaves. */
    Loop add(final Thread thread) {
        running.incrementAndGet();
        return new Loop(thread);
    }

    /** Where one loop waits. */
    final class Loop implements Wakeable {
        private final Thread thread;
        private volatile boolean isWoken;

        private Loop(final Thread thread) {
            this.thread = thread;
        }

        @Override
        public boolean await(final long timeoutNs) {
            try {
                if (running.decrementAndGet() == 0) {
                    return awaitTransport(timeoutNs);
                }
                if (!isWoken) {
                    LockSupport.parkNanos(this, timeoutNs);
                }
                return true;
            } finally {
                isWoken = false;                 // the caller now looks for its work
                running.incrementAndGet();
                if (atTransport.get() != null) {
                    transport.wake();
                }
            }
        }

        /** Announces the wait before it reads what would end it, so that no wake-up is lost. */
        private boolean awaitTransport(final long timeoutNs) {
            if (!atTransport.compareAndSet(null, this)) {
                return false;                    // the loop before is still leaving
            }
            try {
                return isWoken || running.get() > 0 || transport.await(timeoutNs);
            } finally {
                atTransport.set(null);
            }
        }

        @Override
        public void wake() {
            isWoken = true;
            if (atTransport.get() == this) {
                transport.wake();
            } else {
                LockSupport.unpark(thread);
            }
        }

        /** Records that the loop has ended. */
        void leave() {
            running.decrementAndGet();
        }
    }
}
