package io.quorate.transport.aeron;

import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;

/**
 * Runs an invoked media driver for the threads that poll its transports, one at a time, and counts
 * what waits for the next run. {@link DriverInvocationPolicy} decides when a transport calls it.
 */
final class DriverRunner {
    // Measured with three members in one loop: more cost latency or throughput.
    private static final int RUNS_MAX = 4;
    private static final int BUSY_BYTES = 4 << 10;
    private static final int RECEIVERS = 16;

    private final AgentInvoker invoker;                 // null if the driver runs by itself
    private final DriverSocketWaiter selector;
    private final int[] pending = new int[RECEIVERS];   // datagrams not yet received, by receiver
    // Held by the thread that runs the driver. Threads may race on pending and hasToSend, which are
    // hints: a lost update only delays a run, as each poll runs a driver that nobody else has run.
    private final AtomicBoolean runLock = new AtomicBoolean();
    private long runs;
    private boolean hasToSend;
    private boolean isSettled;
    private boolean isBusy;

    DriverRunner(final AgentInvoker invoker, final DriverSocketWaiter selector) {
        this.invoker = invoker;
        this.selector = selector;
    }

    boolean isInvoked() {
        return invoker != null;
    }

    boolean hasTerminated() {
        return invoker != null && !invoker.isRunning();
    }

    /**
     * Creates an invoker that runs an invoked driver while a client waits for the driver's answer.
     */
    AgentInvoker guardedInvoker(final ErrorHandler errors, final String directory) {
        final AgentInvoker guarded = new AgentInvoker(errors, null, new Agent() {
            @Override
            public int doWork() {
                return run();
            }

            @Override
            public String roleName() {
                return "driver of " + directory;
            }
        });
        guarded.start();
        return guarded;
    }

    /**
     * Runs the invoked media driver for one duty cycle, or for a few if many datagrams are in
     * flight. Returns the work done; 0 if another thread is running the driver.
     */
    int run() {
        return run(false);
    }

    /**
     * Runs the driver only to send the queued messages, without reading any socket. Call it only if
     * the driver has a single client.
     */
    void send() {
        run(true);
    }

    private int run(final boolean onlySends) {
        if (invoker == null || !runLock.compareAndSet(false, true)) {
            return 0;
        }
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            return runAlone(onlySends);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
            runLock.setRelease(false);
        }
    }

    private int runAlone(final boolean onlySends) {
        runs++;
        hasToSend = false;
        int all = 0;
        isBusy = true;
        for (int i = 0; i < RUNS_MAX && isBusy; i++) {
            selector.beforeRun(onlySends);
            final int work = Math.max(invoker.invoke(), selector.datagrams());   // mostly bytes
            all += work;
            isSettled = work == 0;
            isBusy = onlySends ? !isSettled : work >= BUSY_BYTES;
            countReceived(work);
        }
        return all;
    }

    /**
     * Updates the counts of pending datagrams after a driver cycle, which reads one datagram per
     * socket. A cycle without {@code work} resets the counts to 0.
     */
    private void countReceived(final int work) {
        for (int receiver = 0; receiver < RECEIVERS; receiver++) {
            pending[receiver] = work == 0 ? 0 : Math.max(0, pending[receiver] - 1);
        }
    }

    /** How often an invoked driver was run. */
    long runs() {
        return runs;
    }

    /** Returns whether the driver's last cycle did no work, so that it has nothing left to send. */
    boolean isSettled() {
        return isSettled;
    }

    /** Whether the last run ended with many datagrams still in flight. */
    boolean isBusy() {
        return isBusy;
    }

    /** Records that a message for member {@code to}, or for a client if 0, waits to be sent. */
    void onOffered(final int to) {
        if (invoker != null) {
            hasToSend = true;
            pending[to & RECEIVERS - 1]++;
        }
    }

    /** Whether messages are queued for the next run of a driver in invoker mode. */
    boolean hasToSend() {
        return hasToSend;
    }

    /**
     * Returns how many datagrams member {@code receiver}, or a client if 0, has not yet received.
     */
    int pending(final int receiver) {
        return pending[receiver & RECEIVERS - 1];
    }

    /** Waits for the end of the present run, and allows no other. Call it only once. */
    void stop() {
        while (!runLock.compareAndSet(false, true)) {
            Thread.onSpinWait();                 // until the thread that runs it is done: soon
        }
    }
}
