package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.access.MemberSecurity;
import io.quorate.node.admin.AdminRequests;
import io.quorate.node.cycle.ApplyPipeline;
import io.quorate.node.cycle.CounterPublisher;
import io.quorate.node.cycle.IdleShortcut;
import io.quorate.node.cycle.IdleWait;
import io.quorate.node.health.ExplanationBuilder;
import io.quorate.node.health.HealthPolicy;
import io.quorate.node.membership.AddressWarnings;
import io.quorate.node.membership.PeerAddresses;
import io.quorate.node.metrics.MetricsSampler;
import io.quorate.node.requests.RequestPipeline;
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
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * The duty cycle of a node: the whole program, in the order in which it happens. It has no thread,
 * file or clock of its own, so a simulator runs the same object in virtual time.
 *
 * <p>One thread calls all methods but those marked "Any thread". An exception in a cycle stops the
 * node for good, as a stopped node is safe.
 */
@Internal
public final class NodeAgent implements Agent {
    private static final int READ_LIMIT = 1024;          // waiting reads that one cycle answers

    private final String name;
    private final Storage storage;
    private final Transport transport;
    private final NodeCounters counters;
    private final Raft raft;
    private final RequestPipeline pipeline;
    private final PeerAddresses peerAddresses;
    private final AddressWarnings addressWarnings;
    private final AdminRequests admin;
    private final ApplyPipeline apply;
    private final CounterPublisher counterPublisher;
    private final RaftConfig config;
    private final Clocks clocks;
    private final IdleShortcut idleShortcut = new IdleShortcut();
    private final Liveness.LostHandler onLost;
    private final IdleWait idleWait;
    private Liveness liveness = Liveness.NONE;
    private HealthPolicy health;
    private long nowNs;                                  // other threads: see lastCycleNs()
    private long seenIndex;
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
        if (limits.entryCapacity() > storage.log().maxPayloadLength()) {
            throw new IllegalArgumentException("the longest command, " + limits.maxCommandLength()
                    + " bytes, and what a session adds to it are above the log's limit of "
                    + storage.log().maxPayloadLength());
        }
        name = "quorate-" + config.clusterId() + "-" + config.self();
        this.config = config;
        this.storage = storage;
        this.transport = transport;
        this.counters = counters;
        this.clocks = clocks;
        nowNs = clocks.monotonic().nanoTime();
        raft = new Raft(config, storage, nowNs);
        pipeline = new RequestPipeline(raft, config, limits, storage, transport, stateMachine,
                clocks, counters.values());
        peerAddresses = new PeerAddresses(config, raft, storage.votes().identity(), transport,
                pipeline.receiver, nowNs);
        addressWarnings = new AddressWarnings(raft, peerAddresses);
        apply = new ApplyPipeline(config, limits, policy, storage, stateMachine, clocks, pipeline,
                raft);
        onLost = raft::onConnectionLost;
        admin = new AdminRequests(config.self(), new AdminRequests.Parts(raft, storage.log(),
                pipeline, peerAddresses, apply.snapshots, counters, this::explain), limits);
        pipeline.requests.adminHandler(admin::take);
        health = new HealthPolicy(HealthLimits.off(), raft, config, nowNs);
        counterPublisher = new CounterPublisher(counters, raft, storage, transport, pipeline,
                apply.applier, apply.snapshots);
        counterPublisher.publish(health, liveness, nowNs);
        idleWait = new IdleWait(storage, raft, pipeline,
                () -> nextDeadlineNs() - clocks.monotonic().nanoTime());
    }

    /**
     * Sets the limits beyond which the node counts as unhealthy. Call it before the first cycle;
     * without it the node is always healthy.
     */
    public void watchHealth(final HealthLimits limits) {
        health = new HealthPolicy(limits, raft, config, nowNs);
    }

    /**
     * Sets the disk probe. Call it after {@link #watchHealth} and before the first cycle; the node
     * closes the probe.
     */
    public void watchDisk(final DiskProbe probe) {
        health.watchDisk(probe);
    }

    /** Sets what watches the processes of the peers. Call it before the first cycle. */
    public void watchProcesses(final Liveness links) {
        liveness = links;
        peerAddresses.watchProcesses(links);
    }

    /** Sets the logger for what the duty cycle reports in words. It must not block. */
    public void reportTo(final BiConsumer<System.Logger.Level, String> logger) {
        apply.notices.sendTo(logger);
    }

    /** Sets the heap whose use is limited. Call it before the first cycle; without it none is. */
    public void watchHeap(final HeapGauge gauge) {
        pipeline.admission.watch(gauge);
    }

    /** Checks the rights of requests from the first cycle on; the node closes the argument. */
    public void secure(final MemberSecurity security) {
        pipeline.guard.turnOn(security);
    }

    /** Sets {@code max-state}. Call it before the first cycle; without it there is no limit. */
    public void limitState(final long bytes) {
        pipeline.room.limit(bytes);
    }

    /**
     * Runs one duty cycle: reads all input, then sends everything that is due, once.
     *
     * @return how much was done; 0 lets the caller idle
     * @throws AgentTerminationException when the node has stopped, with the reason as its cause
     */
    @Override
    public int doWork() {
        if (pipeline.submitters.isStopped() || isAskedToStop) {
            throw new AgentTerminationException(failure);
        }
        try {
            return cycle();
        } catch (final Throwable reason) {
            fail(reason);
            throw new AgentTerminationException(reason);
        }
    }

    /** Runs a cycle. It ends early if no message came and the cycle before had nothing to do. */
    private int cycle() {
        final int received = poll();
        // Read after polling, so that a lease promise which has just arrived counts from now on.
        final long readNs = clocks.monotonic().nanoTime();
        if (received == 0 && idleShortcut.lasts(readNs)) {
            return 0;
        }
        nowNs = readNs;
        final int work = received + act();
        seenIndex = raft.lastIndex();                    // snapshots can move it, too
        if (work == 0 && storage.votes().isDurable()) {
            idleShortcut.begin(nowNs, nextDeadlineNs());
        } else {
            idleShortcut.end();
        }
        return work;
    }

    /** Reads all input, and sends nothing. */
    private int poll() {
        int work = pipeline.poll();                                      // messages, requests
        work += liveness.poll(onLost);                                   // processes that are gone
        work += isAskedByOthers() || raft.lastIndex() != seenIndex ? 1 : 0;
        idleWait.onPublishing();
        return work + raft.onDurable();                                  // what the disk wrote
    }

    private boolean isAskedByOthers() {
        return apply.snapshots.isAsked() || admin.mailbox().hasNews();
    }

    /** Handles what is due at this time, and sends everything, once. */
    private int act() {
        pipeline.reads.watch().checkForSuspend(nowNs);                 // was the machine suspended?
        int work = raft.onTime(nowNs);                           // elections, heartbeats
        work += admin.runTasks();                                // what operators ask for
        work += health.checkHealth(nowNs,
                apply.applier.appliedIndex());    // is this member fit to lead?
        peerAddresses.refresh(nowNs);                            // where are the members?
        addressWarnings.logNew(apply.notices);
        work += raft.emit(transport);                            // messages to members
        transport.flush();                                       // peers need not wait for the rest
        work += apply.doWork(nowNs);                             // snapshots, state machine
        work += pipeline.expireRequests(nowNs);                  // requests of unknown outcome
        work += pipeline.reads.answerReads(apply.applier.appliedIndex(),
                !apply.snapshots.isRestoring(), READ_LIMIT);
        pipeline.router.flush();                                 // replies to clients
        transport.flush();
        pipeline.updateBreakers(nowNs, apply.applier);           // bytes in use
        if (pipeline.guard.isOn()) {
            pipeline.guard.onCycle(nowNs,
                    apply.snapshots.isRestoring() ? 0 : apply.applier.appliedIndex());
        }
        counterPublisher.publish(health, liveness, nowNs);
        return work;
    }

    /** Explains why the cluster makes no progress; other threads call {@link RaftNode#explain}. */
    public Explanation explain() {
        return addressWarnings.addTo(ExplanationBuilder.of(raft.status().standing(),
                health.waiting(nowNs, apply.applier.appliedIndex(), pipeline.reads.waiting(),
                        pipeline.admission.recent(nowNs)),
                ClusterHealth.of(raft)));
    }

    /** Any other thread: asks the node's thread; null if the node has stopped. */
    Explanation askForExplanation() {
        return admin.explain().join();
    }

    /** Stops for good with that reason, unless there is an earlier one. */
    public void fail(final Throwable reason) {
        failure = failure == null ? reason : failure;
        stop();
        apply.stop(reason);
    }

    /** Stops for good without sending anything, as a crash would. All files stay open. */
    public void stop() {
        pipeline.submitters.stop();
        pipeline.admission.stop();
        admin.mailbox().stop();
        counters.values().set(NodeCounter.STOPPED, 1);
        counters.publish();
    }

    /** Any thread: makes the next cycle throw instead of run. */
    public void askToStop() {
        isAskedToStop = true;
    }

    /** Stops the node if it still runs, then closes state machine, transport and storage. */
    @Override
    public void onClose() {
        stop();
        final Liveness links = liveness;
        final DiskProbe probe = health.probe();
        try (storage; counters; transport; links; pipeline.guard; probe) {
            apply.close();           // then the probe is closed first, and the storage last
        } catch (final RuntimeException e) {
            fail(e);
            throw e;
        }
    }

    /** Any thread: see {@link RaftNode#submitter}. */
    public Submitter submitter(final int window) {
        return new Submitter(pipeline.submitters, window);
    }

    /** Any thread: requests a snapshot of the applied state as soon as possible. */
    public void takeSnapshot() {
        apply.snapshots.ask();
    }

    /** Any thread: see {@link RaftNode#change}. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return admin.change(change);
    }

    /** Adds members to connect to, whatever the log says. Call it before the first cycle. */
    public void connectAlsoTo(final List<Peer> others) {
        peerAddresses.connectAlsoTo(others);
    }

    /** Any thread: the members as this node knows them. */
    public MembershipView membership() {
        return peerAddresses.view();
    }

    /** Any thread: see {@link RaftNode#found}. */
    public CompletableFuture<Void> found() {
        return admin.found();
    }

    /** Any thread: see {@link RaftNode#upgrade}. */
    public CompletableFuture<Void> upgrade() {
        return admin.upgrade();
    }

    /** Any thread: see {@link RaftNode#transfer}. */
    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return admin.transfer(toId);
    }

    /**
     * The idle strategy of the node's own thread. Call it before the first submitter is created.
     */
    IdleStrategy idle(final IdleStrategy otherwise) {
        return idleWait.strategy(transport, liveness, otherwise);
    }

    /** For an inline node: see {@link RaftNode#idleNs}. */
    public long idleNs() {
        return idleWait.lengthNs();
    }

    /** Sets what wakes the owner of an inline node. Call it before the first submitter is made. */
    void wakeBy(final Runnable waker) {
        idleWait.wakeBy(waker, liveness);
    }

    /** When the node has something to do even if no message comes, by its own clock. */
    public long nextDeadlineNs() {
        return apply.isBusy() ? nowNs
                : pipeline.timeEntries.nextDeadlineNs(apply.applier.appliedIndex(),
                        pipeline.forwarded.nextDeadlineNs(
                                peerAddresses.nextDeadlineNs(health.nextDeadlineNs(nowNs))));
    }

    /** The Raft core, to be inspected. */
    public Raft raft() {
        return raft;
    }

    /** Any thread: what measures the node for its metrics. */
    MetricsSampler sampler() {
        return apply.sampler;
    }

    /** The table of sessions, to be inspected. */
    public SessionTable sessions() {
        return pipeline.sessions;
    }

    /** The last entry that was applied to the state machine. */
    public long appliedIndex() {
        return apply.applier.appliedIndex();
    }

    /** Any thread: see {@link RaftNode#lastCycleNs}. The cycle does nothing for it. */
    long lastCycleNs() {
        VarHandle.acquireFence();                        // so that each call reads anew
        return nowNs;
    }

    /** Any thread: why the node stopped; null while it runs, or if it was closed normally. */
    public Throwable failure() {
        return failure;
    }

    /** Any thread: whether the node has stopped. */
    public boolean isStopped() {
        return pipeline.submitters.isStopped();
    }

    @Override
    public String roleName() {
        return name;
    }

    /** @deprecated use {@link #connectAlsoTo} */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void acquaint(final List<Peer> others) {
        connectAlsoTo(others);
    }
}
