package io.quorate.internal.aeron.driver;

import io.quorate.internal.aeron.sockets.DriverSocketWaiter;
import io.quorate.internal.aeron.sockets.OutgoingStreams;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NanoClock;

/**
 * Runs an embedded media driver, for one thread at a time, and counts what waits for the next run.
 * An <i>invoked</i> driver is run by the threads that poll its transports, whenever their
 * {@link DriverInvocationPolicy} decides. Any other is run by its {@link DriverThread} alone.
 */
public final class DriverRunner {
    // Measured with three members in one loop: more cost latency or throughput.
    private static final int RUNS_MAX = 4;
    private static final int BUSY_BYTES = 4 << 10;
    private static final int RECEIVERS = 16;
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AgentInvoker invoker;                 // null if the driver is external
    private final boolean isInvoked;
    private final DriverSocketWaiter selector;
    private final OutgoingStreams outgoing;
    private final int[] pending = new int[RECEIVERS];   // datagrams not yet received, by receiver
    // Held by the thread that runs the driver. Threads may race on pending and hasToSend, which are
    // hints: a lost update only delays a run, as each poll runs a driver that nobody else has run.
    private final AtomicBoolean runLock = new AtomicBoolean();
    private final AtomicLong runs = new AtomicLong();   // by threads that poll
    private NanoClock clock = System::nanoTime;
    private boolean hasToSend;
    private boolean isSettled;
    private boolean isBusy;

    DriverRunner(final AgentInvoker invoker, final boolean isInvoked,
            final DriverSocketWaiter selector, final OutgoingStreams outgoing) {
        this.invoker = invoker;
        this.isInvoked = isInvoked;
        this.selector = selector;
        this.outgoing = outgoing;
    }

    void useClock(final NanoClock other) {
        clock = other;
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /**
     * Whether a thread that began to run the driver at {@code startNs} may run it once more. With
     * a thousand streams each cycle is long and finds work, so a limit on the number of cycles
     * would keep a leader from its heartbeats for longer than an election timeout.
     */
    boolean hasTimeLeft(final long startNs) {
        return clock.nanoTime() - startNs < TURN_NS;
    }

    boolean isInvoked() {
        return isInvoked;
    }

    boolean hasTerminated() {
        return invoker != null && !invoker.isRunning();
    }

    /**
     * Creates an invoker that runs the driver, or wakes its thread, while a client waits for the
     * driver's answer.
     */
    AgentInvoker guardedInvoker(final ErrorHandler errors, final String directory) {
        final AgentInvoker guarded = new AgentInvoker(errors, null, new Agent() {
            @Override
            public int doWork() {
                wakeDriverThread();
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
    public int run() {
        return run(false);
    }

    /**
     * Sends the queued messages now: wakes the driver's thread, or runs an invoked driver without
     * reading any socket. The latter only if the driver has a single client; otherwise the messages
     * wait for the next run, and leave together.
     */
    public void send() {
        if (!isInvoked) {
            wakeDriverThread();
        } else if (selector.hasOneClient()) {
            run(true);
        }
    }

    private void wakeDriverThread() {
        if (!isInvoked) {
            hasToSend = false;
            isSettled = true;
            selector.wake();
        }
    }

    /**
     * Runs the driver on its {@link DriverThread}; returns the work done.
     *
     * @param onInput runs if datagrams have arrived
     */
    int runOnDriverThread(final Runnable onInput) {
        if (!runLock.compareAndSet(false, true)) {
            return 0;
        }
        try {
            final int work = cycle(false);
            if (selector.receivedBytes() > 0) {
                onInput.run();
            }
            return work;
        } finally {
            runLock.setRelease(false);
        }
    }

    private int run(final boolean onlySends) {
        if (!isInvoked || !runLock.compareAndSet(false, true)) {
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
        runs.setRelease(runs.getPlain() + 1);
        hasToSend = false;
        final long startNs = clock.nanoTime();
        int all = 0;
        int cycles = 0;
        do {
            final int work = cycle(onlySends);
            all += work;
            isSettled = work == 0;
            isBusy = onlySends ? !isSettled : work >= BUSY_BYTES;
            countReceived(work);
            cycles++;
        } while (isBusy && cycles < RUNS_MAX && hasTimeLeft(startNs));
        return all;
    }

    /** Runs one cycle of the driver; returns its work, which is mostly counted in bytes. */
    private int cycle(final boolean onlySends) {
        selector.beforeRun(onlySends);
        return invoker.invoke() + selector.receivedBytes() + outgoing.drain();
    }

    /**
     * Updates the counts of pending datagrams after a driver cycle, which reads at least one from
     * each socket. A cycle without {@code work} resets the counts to 0.
     */
    private void countReceived(final int work) {
        for (int receiver = 0; receiver < RECEIVERS; receiver++) {
            pending[receiver] = work == 0 ? 0 : Math.max(0, pending[receiver] - 1);
        }
    }

    /** How often the threads that poll have run the driver. Any thread may ask. */
    public long runs() {
        return runs.getAcquire();
    }

    /**
     * Records that a transport has read from its streams. The senders may be waiting for the room
     * that this has made, and only the driver's next cycle tells them.
     */
    void onRead() {
        isSettled = false;
    }

    /** Whether the driver has nothing left to send, as far as the threads that poll can tell. */
    public boolean isSettled() {
        return isSettled;
    }

    /** Whether the last run ended with many datagrams still in flight. */
    boolean isBusy() {
        return isBusy;
    }

    /**
     * Records that a message for member {@code to}, or for a client if 0, waits to be sent. Call it
     * after the offer, so that the thread which sees the record also sees the message.
     */
    public void onOffered(final int to) {
        hasToSend = invoker != null;
        if (isInvoked) {
            pending[to & RECEIVERS - 1]++;
        }
    }

    /** Whether messages are queued for the next run of an embedded driver. */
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
