package io.quorate.internal.shard;

import io.quorate.port.Wakeable;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets the loops of a node sleep while they have no work, however many there are. Only one thread
 * at a time may use the transport, so the loop that goes idle last waits for it, and the others
 * park. A loop that runs reads the transport for all, and wakes those for which frames have come.
 * When a parked loop resumes, it ends the other one's wait, because it will need the transport.
 *
 * <p>A loop that runs may be busy for long, as in a slow {@code apply}, and read nothing meanwhile.
 * So loops park for long only while one waits for the transport. Each loop that resumes alerts a
 * parked one, which then takes its turn at reading unless the wait is soon taken up again.
 */
public final class IdleLoops {
    /** How long the transport may go unread while a loop is idle that has just had work. */
    private static final long UNREAD_NS_MIN = 50_000;
    /** That time doubles up to this one while the loop finds no work. */
    private static final long UNREAD_NS_MAX = 800_000;

    private final Wakeable transport;
    private final List<Loop> loops = new CopyOnWriteArrayList<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicReference<Loop> atTransport = new AtomicReference<>();

    public IdleLoops(final Wakeable transport) {
        this.transport = transport;
    }

    /** Adds the loop that {@code thread} runs. It counts as running until it waits or leaves. */
    Loop add(final Thread thread) {
        running.incrementAndGet();
        final Loop loop = new Loop(thread);
        loops.add(loop);
        return loop;
    }

    private void alertOne() {
        for (int i = 0; i < loops.size(); i++) {
            final Loop loop = loops.get(i);
            if (loop.reliesOnWaiter) {
                loop.reliesOnWaiter = false;
                LockSupport.unpark(loop.thread);
                return;
            }
        }
    }

    /** Where one loop waits. */
    final class Loop implements Wakeable {
        private final Thread thread;
        private volatile boolean isWoken;
        private volatile boolean reliesOnWaiter;
        private long unreadNs = UNREAD_NS_MIN;

        private Loop(final Thread thread) {
            this.thread = thread;
        }

        @Override
        public boolean await(final long timeoutNs) {
            try {
                if (running.decrementAndGet() == 0) {
                    return awaitTransport(timeoutNs);
                }
                park(timeoutNs);
                return true;
            } finally {
                isWoken = false;                 // the caller now looks for its work
                running.incrementAndGet();
                if (atTransport.get() != null) {
                    transport.wake();
                }
                alertOne();
            }
        }

        /** Parks until it is woken, the timeout expires, or nobody waits for the transport. */
        private void park(final long timeoutNs) {
            final long startNs = System.nanoTime();
            long leftNs = timeoutNs;
            while (!isWoken && leftNs > 0) {
                reliesOnWaiter = true;           // before it reads whether there is one
                if (atTransport.get() != null && running.get() == 0) {
                    LockSupport.parkNanos(this, leftNs);
                    reliesOnWaiter = false;
                } else {
                    reliesOnWaiter = false;
                    LockSupport.parkNanos(this, Math.min(leftNs, unreadNs));
                    unreadNs = Math.min(2 * unreadNs, UNREAD_NS_MAX);
                    if (atTransport.get() == null) {
                        return;
                    }
                }
                leftNs = timeoutNs - (System.nanoTime() - startNs);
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

        /** Records that the loop has had work, so that more is likely to follow soon. */
        void onWork() {
            unreadNs = UNREAD_NS_MIN;
        }

        /** Records that the loop has ended. */
        void leave() {
            running.decrementAndGet();
        }
    }
}
