package io.quorate.internal.aeron.driver;

import io.quorate.Idle;
import io.quorate.internal.aeron.sockets.DriverSocketWaiter;
import io.quorate.internal.threads.ThreadJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * The thread of an embedded media driver. It either runs the driver all the time, or only stands in
 * for the threads that normally do.
 *
 * <p>A member that runs its driver stalls it during a slow {@code apply}. After a second of that,
 * all peers and clients would drop their streams, and would have to connect again. The stand-in
 * keeps them open. It sends no message of Raft, so the others still notice that the member hangs.
 */
final class DriverThread implements AutoCloseable {
    /** The longest wait for the sockets: commands and positions in shared memory wake no thread. */
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** How long a stand-in sleeps when the driver has no work. */
    private static final long STAND_IN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /**
     * When a stand-in gives up. The driver would else take its stalled clients for dead; while
     * nobody runs it, its clock stands still. That clock runs at twice the speed while it catches
     * up after an earlier stall, so half of the timeout would be too long.
     */
    private static final long STAND_IN_NS_MAX = DriverSettings.EMBEDDED_TIMEOUT_NS / 3;
    /** So often within the time after which peers drop a silent stream, a stand-in looks. */
    private static final int LOOKS_PER_SILENCE = 5;

    private final DriverRunner runner;
    private final DriverSocketWaiter sockets;
    private final Thread thread;
    private final DriverPauses pauses;                   // null for a stand-in
    private volatile boolean isClosed;

    private DriverThread(final String name, final DriverRunner runner,
            final DriverSocketWaiter sockets, final DriverPauses pauses,
            final Consumer<DriverThread> loop) {
        this.runner = runner;
        this.sockets = sockets;
        this.pauses = pauses;
        thread = new Thread(() -> loop.accept(this), name);
        thread.setDaemon(true);
    }

    /**
     * Starts a thread that runs the driver all the time.
     *
     * @param idle    what it does while there is no work; null to wait until there is some
     * @param onInput runs after datagrams have arrived
     */
    static DriverThread running(final String name, final DriverRunner runner,
            final DriverSocketWaiter sockets, final IdleStrategy idle, final Runnable onInput) {
        return new DriverThread(name, runner, sockets, new DriverPauses(System.nanoTime()),
                self -> self.run(idle, onInput)).start();
    }

    /**
     * Starts a thread that runs the driver while no other thread does.
     *
     * @param silenceNs after how long a silence peers drop a stream
     */
    static DriverThread standingIn(final String name, final DriverRunner runner,
            final DriverSocketWaiter sockets, final long silenceNs) {
        return new DriverThread(name, runner, sockets, null,
                self -> self.standIn(silenceNs / LOOKS_PER_SILENCE)).start();
    }

    private DriverThread start() {
        thread.start();
        return this;
    }

    private void run(final IdleStrategy idle, final Runnable onInput) {
        final IdleStrategy otherwise = idle == null ? Idle.BACKOFF.strategy() : idle;
        while (isRunning()) {
            pauses.onCycle(System.nanoTime());
            final int work = runner.runOnDriverThread(onInput);
            if (work > 0 || idle != null || !sockets.awaitSockets(WAIT_NS)) {
                otherwise.idle(work);
            }
        }
    }

    private void standIn(final long lookNs) {
        final Runnable onInput = sockets::wake;
        long seenRuns = runner.runs();
        long seenNs = System.nanoTime();
        while (isRunning()) {
            final long runs = runner.runs();
            final long nowNs = System.nanoTime();
            if (runs != seenRuns) {
                seenRuns = runs;
                seenNs = nowNs;
            }
            if (nowNs - seenNs < lookNs || nowNs - seenNs > STAND_IN_NS_MAX) {
                LockSupport.parkNanos(lookNs);
            } else if (runner.runOnDriverThread(onInput) == 0) {
                LockSupport.parkNanos(STAND_IN_PAUSE_NS);
            }
        }
    }

    private boolean isRunning() {
        Thread.interrupted();                            // only close() ends this thread
        return !isClosed && !runner.hasTerminated();
    }

    /** Whether this thread has run the driver without a pause from {@code sinceNs} until now. */
    boolean hasRunSince(final long sinceNs, final long nowNs) {
        return pauses != null && !pauses.hasPaused(sinceNs, nowNs);
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public void close() {
        isClosed = true;
        sockets.wake();
        LockSupport.unpark(thread);
        ThreadJoiner.awaitEndOrExit(thread);
    }
}
