package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.engine.DutyCycle;
import io.quorate.node.engine.Loan;
import io.quorate.node.engine.LocalSubmitters;
import io.quorate.node.engine.MemberSecurity;
import io.quorate.node.engine.NodeDescription;
import io.quorate.node.status.MetricsSampler;
import io.quorate.port.DiskProbe;
import io.quorate.port.Liveness;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.TransferOutcome;
import io.quorate.session.SessionTable;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * A node without a thread: each call of {@link #doWork} runs one {@link DutyCycle}. It owns the
 * storage and the transport, and stops and closes them.
 *
 * <p>One thread calls all methods but those marked "Any thread". An exception in a cycle stops the
 * node for good, as a stopped node is safe.
 */
@Internal
public final class NodeAgent implements Agent {
    private final RaftConfig config;
    private final LocalSubmitters submitters;
    private final DutyCycle cycle;
    private volatile boolean isAskedToStop;
    private volatile Throwable failure;

    /** Creates a node that takes snapshots only when asked to, or when a leader sends one. */
    public NodeAgent(final RaftConfig config, final IngressConfig limits, final Storage storage,
            final Transport transport, final StateMachine stateMachine, final Clocks clocks,
            final NodeCounters counters) {
        this(config, limits, SnapshotPolicy.OFF, storage, transport, stateMachine, clocks,
                counters);
    }

    /**
     * Creates a node on these parts. It owns them from now on, and {@link #onClose} closes them.
     *
     * @param clocks read by the duty cycle alone
     * @throws IllegalArgumentException if the log cannot hold the longest command
     * @throws IllegalStateException    if entries are missing between the newest snapshot and the
     *                                  log
     */
    public NodeAgent(final RaftConfig config, final IngressConfig limits,
            final SnapshotPolicy policy, final Storage storage, final Transport transport,
            final StateMachine stateMachine, final Clocks clocks, final NodeCounters counters) {
        this.config = config;
        cycle = new DutyCycle(new NodeDescription(config, limits, policy, storage, transport,
                stateMachine, clocks, counters), this::noteFailure);
        submitters = cycle.submitters();
    }

    /**
     * Sets the limits beyond which the node counts as unhealthy. Call it before the first cycle;
     * without it the node is always healthy.
     */
    public void watchHealth(final HealthLimits limits) {
        cycle.watchHealth(limits);
    }

    /**
     * Sets the disk probe. Call it after {@link #watchHealth} and before the first cycle; the node
     * closes the probe.
     */
    public void watchDisk(final DiskProbe probe) {
        cycle.watchDisk(probe);
    }

    /** Sets the links that watch the peers' processes. Call it before the first cycle. */
    public void watchProcesses(final Liveness links) {
        cycle.watchProcesses(links);
    }

    /** Sets the logger for the duty cycle's messages. The logger must not block. */
    public void reportTo(final BiConsumer<System.Logger.Level, String> logger) {
        cycle.reportTo(logger);
    }

    /**
     * Sets the gauge that limits heap use. Call it before the first cycle; without it there is no
     * limit.
     */
    public void watchHeap(final HeapGauge gauge) {
        cycle.watchHeap(gauge);
    }

    /**
     * Turns on the checks of access rights from the first cycle on. The node closes
     * {@code security}.
     */
    public void secure(final MemberSecurity security) {
        cycle.secure(security);
    }

    /** Sets {@code max-state}. Call it before the first cycle; without it there is no limit. */
    public void limitState(final long bytes) {
        cycle.limitState(bytes);
    }

    /**
     * Runs one duty cycle: reads all input, then sends everything that is due, once.
     *
     * @return how much was done; 0 lets the caller idle
     * @throws AgentTerminationException when the node has stopped, with the reason as its cause
     */
    @Override
    public int doWork() {
        if (submitters.isStopped() || isAskedToStop) {
            throw new AgentTerminationException(failure);
        }
        try {
            return cycle.run();
        } catch (final Loan.Stopped duringCall) {
            throw new AgentTerminationException(failure);
        } catch (final Throwable reason) {
            fail(reason);
            throw new AgentTerminationException(reason);
        }
    }

    /** Explains why the cluster makes no progress; other threads call {@link RaftNode#explain}. */
    public Explanation explain() {
        return cycle.explain();
    }

    /** Any other thread: asks for an explanation, which is null if the node has stopped. */
    CompletableFuture<Explanation> askForExplanation() {
        return cycle.askForExplanation();
    }

    /** Stops the node permanently, and records {@code reason} unless it has failed before. */
    public void fail(final Throwable reason) {
        noteFailure(reason);
        stop();
        cycle.endLeadership(reason);
    }

    private void noteFailure(final Throwable reason) {
        failure = failure == null ? reason : failure;
    }

    /** Returns what lends the node during calls of its state machine. */
    public Loan loan() {
        return cycle.loan();
    }

    /** Sets what a stand-in does after each of its cycles. */
    public void afterLentCycle(final Runnable action) {
        cycle.afterLentCycle(action);
    }

    /** Lets the node find out when it {@link #hasCaughtUp}. Call it before the first cycle. */
    public void watchCatchUp() {
        cycle.watchCatchUp(config.electionTimeoutNsMax());
    }

    /** Any thread: whether the state has been up to date since it was last loaded. */
    public boolean hasCaughtUp() {
        return cycle.hasCaughtUp();
    }

    /** Any thread: see {@link RaftNode#whenReadable}. */
    public CompletableFuture<Long> whenReadable(final ReadLevel level) {
        return cycle.whenReadable(level);
    }

    /** Stops the node permanently and silently, as a crash would. All files stay open. */
    public void stop() {
        cycle.stop();
    }

    /** Makes the next duty cycle throw, which stops the node. Any thread may call it. */
    public void askToStop() {
        isAskedToStop = true;
    }

    /** Stops the node if it still runs, then closes state machine, transport and storage. */
    @Override
    public void onClose() {
        stop();
        try {
            cycle.close();
        } catch (final RuntimeException e) {
            fail(e);
            throw e;
        }
    }

    /** Any thread: see {@link RaftNode#submitter}. */
    public Submitter submitter(final int window) {
        return new Submitter(submitters, window);
    }

    /** Any thread: requests a snapshot of the applied state as soon as possible. */
    public void takeSnapshot() {
        cycle.takeSnapshot();
    }

    /** Any thread: see {@link RaftNode#change}. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return cycle.change(change);
    }

    /** Adds members to connect to, whatever the log says. Call it before the first cycle. */
    public void connectAlsoTo(final List<Peer> others) {
        cycle.connectAlsoTo(others);
    }

    /** Any thread: the members as this node knows them. */
    public MembershipView membership() {
        return cycle.membership();
    }

    /** Any thread: see {@link RaftNode#found}. */
    public CompletableFuture<Void> found(final Set<Integer> without) {
        return cycle.found(without);
    }

    /** Any thread: see {@link RaftNode#upgrade}. */
    public CompletableFuture<Void> upgrade() {
        return cycle.upgrade();
    }

    /** Any thread: see {@link RaftNode#transfer}. */
    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return cycle.transfer(toId);
    }

    /**
     * The idle strategy of the node's own thread. Call it before the first submitter is created.
     */
    public IdleStrategy idle(final IdleStrategy otherwise) {
        return cycle.idle(otherwise);
    }

    /** For an inline node: see {@link RaftNode#idleNs}. */
    public long idleNs() {
        return cycle.idleNs();
    }

    /**
     * Sets the action that wakes the thread running an inline node. Call it before the first
     * submitter is made.
     */
    void wakeBy(final Runnable waker) {
        cycle.wakeBy(waker);
    }

    /** Returns the time, on the node's clock, at which work is due even if no message arrives. */
    public long nextDeadlineNs() {
        return cycle.nextDeadlineNs();
    }

    /** The Raft core, to be inspected. */
    public Raft raft() {
        return cycle.raft();
    }

    /** Returns the sampler that measures the node's metrics. Any thread may call it. */
    MetricsSampler sampler() {
        return cycle.sampler();
    }

    /** The table of sessions, to be inspected. */
    public SessionTable sessions() {
        return cycle.sessions();
    }

    /** The last entry that was applied to the state machine. */
    public long appliedIndex() {
        return cycle.appliedIndex();
    }

    /** Any thread: see {@link RaftNode#lastCycleNs}. */
    long lastCycleNs() {
        return cycle.lastCycleNs();
    }

    /** Any thread: why the node stopped; null while it runs, or if it was closed normally. */
    public Throwable failure() {
        return failure;
    }

    /** Any thread: whether the node has stopped. */
    public boolean isStopped() {
        return submitters.isStopped();
    }

    @Override
    public String roleName() {
        return "quorate-" + config.clusterId() + "-" + config.self();
    }

    /** @deprecated use {@link #connectAlsoTo} */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void acquaint(final List<Peer> others) {
        connectAlsoTo(others);
    }
}
