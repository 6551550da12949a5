package io.quorate.internal.node.member;

import io.quorate.internal.node.standin.StandIn;
import io.quorate.internal.node.status.BackgroundLogger;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.node.NodeCounter;
import java.lang.System.Logger.Level;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs the duty cycles of a node, on a thread of its own or in its caller's loop. When the node
 * stops, it reports why, and closes the node once. An error between two cycles, while the node
 * idles, stops it as one within a cycle does.
 *
 * <p>An interrupt must not reach a cycle, as it would close the file channels in use. The node's
 * own thread ignores interrupts. In a caller's loop the interrupt is set again after the cycle.
 */
public final class NodeRunner {
    private final NodeAgent agent;
    private final MemberThread member;
    private final BackgroundLogger log;
    private final ErrorHandler onFailure;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicBoolean isCloseLogged = new AtomicBoolean();
    private Thread thread;                               // set before the node is handed out
    private boolean isCloseDue;                          // an inline node was closed in its cycle
    private boolean isInCycle;                           // of an inline node

    /** Creates a runner without a thread: {@link #doWork} runs the node, unless it is started. */
    NodeRunner(final NodeAgent agent, final MemberThread member,
            final BackgroundLogger log, final ErrorHandler onFailure) {
        this.agent = agent;
        this.member = member;
        this.log = log;
        this.onFailure = onFailure;
    }

    /** Starts a thread that runs the node. */
    void start(final ThreadFactory threads, final IdleStrategy idle) {
        thread = threads.newThread(() -> run(idle));
        thread.setName(agent.roleName());
        thread.start();
    }

    public NodeAgent agent() {
        return agent;
    }

    public boolean isInline() {
        return thread == null;
    }

    public MemberThread thread() {
        return member;
    }

    private void run(final IdleStrategy idle) {
        member.enter();
        while (!isClosed.get()) {
            Thread.interrupted();                // clears an interrupt, which the node ignores
            final int work = cycle();
            if (!isClosed.get()) {
                idle(idle, work);
            }
        }
    }

    private void idle(final IdleStrategy idle, final int work) {
        try {
            idle.idle(work);
        } catch (final Throwable reason) {
            fail(reason);
        }
    }

    /**
     * Returns how long an inline node may wait before its next cycle; unlimited once it is closed.
     */
    public long idleNs() {
        try {
            return agent.isStopped() ? Long.MAX_VALUE : agent.cycle().idleNs();
        } catch (final Throwable reason) {
            Uninterrupted.run(() -> fail(reason));
            return Long.MAX_VALUE;
        }
    }

    /** Runs one cycle on the caller's thread; returns 0 once the node is closed. */
    public int doWork() {
        final boolean isInterrupted = Thread.interrupted();
        member.enter();
        isInCycle = true;
        try {
            final int work = cycle();
            if (isCloseDue) {
                closeAgent();
            }
            return work;
        } finally {
            isInCycle = false;
            member.leave();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int cycle() {
        if (isClosed.get()) {
            return 0;
        }
        try {
            return agent.doWork();
        } catch (final AgentTerminationException stopped) {
            reportAndClose();
        } catch (final Throwable reason) {
            fail(reason);
        }
        return 0;
    }

    private void fail(final Throwable reason) {
        try {
            agent.fail(reason);
        } finally {
            reportAndClose();
        }
    }

    private void reportAndClose() {
        try {
            if (agent.failure() != null) {
                report(agent.failure());
            }
        } finally {
            closeAgent();
        }
    }

    /** Passes a failure to the application's handler, and logs whatever that throws. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private void report(final Throwable reason) {
        try {
            onFailure.onError(reason);
        } catch (final RuntimeException e) {
            if (e != reason) {
                reason.addSuppressed(e);
            }
            log.logFailure(reason);
        }
    }

    private void closeAgent() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        try {
            Uninterrupted.run(agent::onClose);
        } catch (final RuntimeException e) {
            report(e);
        }
    }

    /**
     * Stops the node and waits until it is closed. If the node's thread is blocked in
     * {@link System#exit}, the calling thread closes the node instead: it may be the shutdown hook
     * that the exit waits for. If it hangs in a call, it closes the node when that returns.
     */
    public void close() {
        stop();
        if (isCloseLogged.compareAndSet(false, true)) {
            log.logAndWait(Level.INFO, "is closed in term ", agent.counters().get(NodeCounter.TERM),
                    ", with entries applied up to ",
                    agent.counters().get(NodeCounter.APPLIED_INDEX));
        }
    }

    private void stop() {
        final StandIn standIn = agent.loan().standIn();
        if (isInCycle && member.isCurrent() && (!agent.isStopped() || standIn.isLent())) {
            isCloseDue = true;                   // the rest of the cycle still uses the files
        } else if (!isInline()) {
            agent.askToStop();
            if (!member.isCurrent() && !standIn.isCurrentThread() && !standIn.awaitEnd(thread)) {
                closeForExitingThread();
            }
        } else if (!standIn.isLent()) {
            closeAgent();
        } else if (ThreadJoiner.isExiting(standIn.loop())) {
            closeForExitingThread();
        } else {
            agent.askToStop();                   // the next doWork() closes it
        }
    }

    private void closeForExitingThread() {
        agent.loan().endForGood();
        closeAgent();
    }
}
