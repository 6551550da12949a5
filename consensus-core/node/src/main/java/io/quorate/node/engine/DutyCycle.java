package io.quorate.node.engine;

import io.quorate.WaitingIdleStrategy;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.Clocks;
import io.quorate.node.Explanation;
import io.quorate.node.HealthLimits;
import io.quorate.node.HeapGauge;
import io.quorate.node.MembershipView;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.ReadLevel;
import io.quorate.node.addresses.PeerAddresses;
import io.quorate.node.status.MetricsSampler;
import io.quorate.port.DiskProbe;
import io.quorate.port.Liveness;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.session.SessionTable;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * The duty cycle of a node: the whole program, in the order in which it happens. It creates the
 * node's parts and has no thread, file or clock of its own, so the simulator runs the same object
 * in virtual time. During a slow call of the state machine, a {@link StandIn} runs
 * {@link #runWhileLent} in its place.
 */
public final class DutyCycle implements Loan.Member {
    private static final int READ_LIMIT = 1024;          // waiting reads that one cycle answers
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(100);  // of committed entries
    private static final long WARN_NS = TimeUnit.SECONDS.toNanos(5);

    private final Loan loan = new Loan(this);
    private final Raft raft;
    private final Storage storage;
    private final Transport transport;
    private final Clocks clocks;
    private final NodeCounters counters;
    private final RequestPipeline pipeline;
    private final Ingress ingress;
    private final ApplyPipeline apply;
    private final AdminRequestHandler admin;
    private final HealthyLeaderPolicy health;
    private final PeerAddresses peerAddresses;
    private final Consumer<String> warn;
    private final MemberReporter reporter;
    private final IdleCycleSkipper idleShortcut = new IdleCycleSkipper();
    private final Liveness.LostHandler onLost;
    private final Consumer<Throwable> onFailure;
    private Runnable afterLentCycle = () -> {};
    private CatchUpWatch catchUp;                        // null unless somebody asks
    private long nowNs;
    private long ownCycleNs;                             // when the own thread last began one
    private long warnNs;                                 // the length of a call that is logged next
    private long seenIndex;
    private Liveness liveness = Liveness.NONE;
    private boolean isWokenBySyncs;
    private long publishedIndex;                         // the last that was handed to the disk

    /**
     * Builds each part from finished ones, in the order in which they depend on each other.
     *
     * @param onFailure gets what a stand-in's cycle has thrown, before the node is stopped
     */
    public DutyCycle(final NodeDescription node, final Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        storage = node.storage();
        transport = node.transport();
        clocks = node.clocks();
        counters = node.counters();
        nowNs = clocks.monotonic().nanoTime();
        ownCycleNs = nowNs;
        raft = new Raft(node.config(), storage, nowNs);
        raft.watchPieces(transport::piecesFrom);
        onLost = raft::onConnectionLost;
        pipeline = new RequestPipeline(node, raft, loan);
        peerAddresses = new PeerAddresses(node.config(), raft, storage.votes().identity(),
                transport, nowNs);
        warn = pipeline.notices::warn;
        apply = new ApplyPipeline(node, raft, pipeline);
        health = new HealthyLeaderPolicy(raft, node.config(), nowNs);
        reporter = new MemberReporter(node, raft, pipeline, apply, health, peerAddresses, nowNs);
        admin = new AdminRequestHandler(node, raft, pipeline, apply, peerAddresses, reporter,
                nowNs);
        ingress = new Ingress(node, raft, pipeline, peerAddresses, admin::take);
        reporter.publish(liveness, nowNs);
    }

    /** Runs one duty cycle, or only polls for messages while idle; returns the work done. */
    public int run() {
        final int received = poll();
        // Read after polling, so that a lease promise which has just arrived counts from now on.
        final long readNs = clocks.monotonic().nanoTime();
        if (received == 0 && idleShortcut.lasts(readNs)) {
            return 0;
        }
        nowNs = readNs;
        ownCycleNs = readNs;
        warnNs = WARN_NS;
        loan.onCycle();
        final int work = received + act() + (loan.wasTaken() ? 1 : 0);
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
        int work = ingress.poll();                                       // messages, requests
        work += loan.completeFutures();
        work += isAskedByOthers() || raft.lastIndex() != seenIndex ? 1 : 0;
        return work + pollLinksAndDisk();
    }

    private int pollLinksAndDisk() {
        final int work = liveness.poll(onLost);                          // processes that are gone
        publishedIndex = raft.lastIndex();
        return work + raft.onDurable();                                  // what the disk wrote
    }

    private boolean isAskedByOthers() {
        return apply.snapshots.isAsked() || admin.mailbox().hasNews()
                || pipeline.barriers.hasNews();
    }

    /** Runs the timers, applies committed entries, and sends the messages that are due. */
    private int act() {
        pipeline.reads.watch().checkForSuspend(nowNs);                 // was the machine suspended?
        int work = raft.onTime(nowNs);                           // elections, heartbeats
        work += admin.runTasks(nowNs);                           // what operators ask for
        work += health.checkHealth(nowNs, appliedIndex());       // is this member fit to lead?
        peerAddresses.refresh(nowNs);                            // where are the members?
        peerAddresses.logNewWarnings(warn);
        work += raft.emit(transport);                            // messages to members
        if (apply.snapshots.isAsked()) {
            pipeline.router.flush();         // or the client would ask again during a long copy
        }
        transport.flush();                                       // peers need not wait for the rest
        work += apply.doWork(nowNs);                             // snapshots, state machine
        work += pipeline.expireRequests(nowNs);                  // requests of unknown outcome
        work += answerReads();
        pipeline.announceLeader(nowNs);
        if (health.monitor().applyNs() > BUSY_NS && apply.isBusy()) {
            pipeline.announceBusy(nowNs);
        }
        work += pipeline.router.flush();                         // replies to clients
        transport.flush();
        pipeline.updateBreakers(nowNs, apply.applier);           // bytes in use
        if (pipeline.guard.isOn()) {
            pipeline.guard.onCycle(nowNs,
                    apply.snapshots.isRestoring() ? 0 : apply.applier.appliedIndex());
        }
        reporter.publish(liveness, nowNs);
        return work;
    }

    private int answerReads() {
        final boolean isRestoring = apply.snapshots.isRestoring();
        int work = pipeline.reads.answerReads(appliedIndex(), !isRestoring, READ_LIMIT);
        if (!isRestoring) {
            work += pipeline.barriers.poll(appliedIndex(), apply.visibleIndex(), nowNs);
        }
        if (catchUp != null) {
            catchUp.onCycle(isRestoring, nowNs);
        }
        return work;
    }

    // ---- during a slow call ---------------------------------------------------------------------

    /** The steps of {@link #run} that neither call the state machine nor replace the log. */
    @Override
    public int runWhileLent(final long turnNs) {
        idleShortcut.end();
        raft.compaction().keepLog(true);
        int work = ingress.pollTransport() + pollLinksAndDisk();
        raft.compaction().keepLog(false);
        nowNs = clocks.monotonic().nanoTime();
        pipeline.reads.watch().checkForSuspend(nowNs);
        work += raft.onTime(nowNs);
        work += admin.runTasks(nowNs);
        work += checkHealthDuringCall(turnNs);
        peerAddresses.refresh(nowNs);
        work += raft.emit(transport);
        work += pipeline.expireRequests(nowNs);
        pipeline.announceLeader(nowNs);
        pipeline.announceBusy(nowNs);
        work += pipeline.router.flush();
        transport.flush();
        reporter.publish(liveness, nowNs);
        if (turnNs > warnNs && loan.standIn().isCallOf(loan)) {
            warnNs = 2 * turnNs;
            warn.accept(reporter.slowCall());
        }
        afterLentCycle.run();
        return work;
    }

    private int checkHealthDuringCall(final long turnNs) {
        if (health.isStalled() && raft.role() != Role.LEADER) {
            pipeline.reads.onAbandoned();
        }
        final boolean isAwaited = ingress.hasRequests() || pipeline.reads.waiting() > 0
                || raft.commitIndex() > apply.applier.finishedIndex();
        // Each successor would make that call too.
        return health.checkDuringCall(nowNs, apply.applier, turnNs,
                isAwaited && !loan.isIn(Loan.Call.LEADING));
    }

    @Override
    public void stopWhileLent(final Throwable reason) {
        if (reason != null) {
            onFailure.accept(reason);
        } else if (loan.standIn().isCallOf(loan)) {
            warn.accept("has stopped, and will close its files when its state machine returns: it "
                    + reporter.slowCall());
        }
        stop();
    }

    // ---- waiting --------------------------------------------------------------------------------

    /** Creates an idle strategy that waits for the transport. */
    public IdleStrategy idle(final IdleStrategy otherwise) {
        final WaitingIdleStrategy idle =
                new WaitingIdleStrategy(transport, this::idleNs, otherwise);
        wakeBy(idle::wake);
        return idle;
    }

    /** Sets what wakes the node's thread after a submission, a lost connection or a sync. */
    public void wakeBy(final Runnable waker) {
        pipeline.submitters.wakeBy(waker);
        liveness.wakeBy(waker);
        isWokenBySyncs = storage.log().wakeBy(waker);
    }

    /**
     * Returns how long the thread may wait if nothing arrives. It does not wait while a request is
     * queued, or while the disk does something whose end wakes nobody.
     */
    public long idleNs() {
        final boolean isBusy = ingress.hasRequests() || pipeline.barriers.hasNews()
                || !storage.votes().isDurable()
                || raft.durableIndex() < raft.lastIndex() && !isSyncAwaited();
        return isBusy ? 0 : nextDeadlineNs() - clocks.monotonic().nanoTime();
    }

    /**
     * Whether the thread can sleep until the running sync wakes it. No wake-up is lost: the sync
     * thread raises the durable index before it looks whether this thread waits, and this thread
     * says that it waits before it reads that index.
     */
    private boolean isSyncAwaited() {
        return isWokenBySyncs && publishedIndex == raft.lastIndex()
                && storage.log().durableIndex() == raft.durableIndex();
    }

    /** Returns the time, on the node's clock, at which work is due even if no message arrives. */
    public long nextDeadlineNs() {
        if (apply.isBusy()) {
            return nowNs;
        }
        final long ofMemberNs = apply.snapshots.nextDeadlineNs(nowNs,
                peerAddresses.nextDeadlineNs(health.nextDeadlineNs(nowNs)));
        return pipeline.timeEntries.nextDeadlineNs(apply.applier.appliedIndex(),
                pipeline.forwarded.nextDeadlineNs(pipeline.reads.nextDeadlineNs(ofMemberNs)));
    }

    /**
     * Returns when the newest full cycle began, at no cost to the cycle. Any thread may call it.
     */
    public long lastCycleNs() {
        VarHandle.acquireFence();                        // so that each call reads anew
        return ownCycleNs;
    }

    // ---- what NodeAgent offers and documents ----------------------------------------------------

    public void watchHealth(final HealthLimits limits) {
        health.limit(limits, nowNs);
    }

    public void watchDisk(final DiskProbe probe) {
        health.watchDisk(probe);
    }

    public void watchProcesses(final Liveness links) {
        liveness = links;
        peerAddresses.watchProcesses(links);
    }

    public void reportTo(final BiConsumer<System.Logger.Level, String> logger) {
        pipeline.notices.sendTo(logger);
    }

    public void watchHeap(final HeapGauge gauge) {
        pipeline.admission.watch(gauge);
    }

    public void secure(final MemberSecurity security) {
        pipeline.guard.turnOn(security);
    }

    public void limitState(final long bytes) {
        pipeline.room.limit(bytes);
    }

    public Explanation explain() {
        return admin.explanation();
    }

    public CompletableFuture<Explanation> askForExplanation() {
        return admin.explain();
    }

    public Loan loan() {
        return loan;
    }

    public void afterLentCycle(final Runnable action) {
        afterLentCycle = action;
    }

    public CompletableFuture<Long> whenReadable(final ReadLevel level) {
        final CompletableFuture<Long> barrier = pipeline.barriers.post(level);
        final Runnable waker = pipeline.submitters.waker();
        if (waker != null) {
            waker.run();
        }
        return barrier;
    }

    public void watchCatchUp(final long shortNs) {
        catchUp = new CatchUpWatch(pipeline.barriers, shortNs);
    }

    public boolean hasCaughtUp() {
        return catchUp.hasCaughtUp();
    }

    public void stop() {
        loan.onStopped();
        try {
            reporter.publishNoLeader();       // first, so that nobody sees a stopped leader
        } finally {
            pipeline.submitters.stop();
            pipeline.admission.stop();
            admin.mailbox().stop();
            pipeline.barriers.stop();
            loan.completeFutures();
        }
        counters.values().set(NodeCounter.STOPPED, 1);
        counters.publish();
    }

    public void takeSnapshot() {
        apply.snapshots.ask();
    }

    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return loan.onOwnThread(admin.change(change));
    }

    public void connectAlsoTo(final List<Peer> others) {
        peerAddresses.connectAlsoTo(others);
    }

    public MembershipView membership() {
        return peerAddresses.view();
    }

    public CompletableFuture<Void> found(final Set<Integer> without) {
        return loan.onOwnThread(admin.found(without));
    }

    public CompletableFuture<Void> upgrade() {
        return loan.onOwnThread(admin.upgrade());
    }

    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return loan.onOwnThread(admin.transfer(toId));
    }

    public Raft raft() {
        return raft;
    }

    public MetricsSampler sampler() {
        return apply.sampler;
    }

    public SessionTable sessions() {
        return pipeline.sessions;
    }

    public long appliedIndex() {
        return apply.applier.appliedIndex();
    }

    public LocalSubmitters submitters() {
        return pipeline.submitters;
    }

    /** Tells the state machine that this member no longer leads, as it has failed. */
    public void endLeadership(final Throwable reason) {
        apply.stop(reason);
    }

    /** Closes the state machine, then the probe, and the storage last. */
    public void close() {
        final Liveness links = liveness;
        final DiskProbe probe = health.probe();
        try (storage; counters; transport; links; pipeline.guard; probe) {
            apply.close();
        }
    }

    /**
     * Skips most of a cycle while nothing happens, for a node that spins. After a cycle without
     * work, only a message or a deadline can bring new work. Requests of other threads wait for
     * {@value #NS} ns at most. A node that parks between its cycles parks for longer than that, and
     * skips nothing.
     */
    static final class IdleCycleSkipper {
        private static final long NS = 20_000;

        private long untilNs;
        private boolean isBegun;

        /** Starts to skip cycles after an idle one, until {@code deadlineNs} at the latest. */
        void begin(final long nowNs, final long deadlineNs) {
            isBegun = true;
            untilNs = nowNs + Math.min(NS, deadlineNs - nowNs);
        }

        /** Stops skipping cycles, as there may be work. */
        void end() {
            isBegun = false;
        }

        /** Whether a cycle without messages can be skipped. */
        boolean lasts(final long nowNs) {
            return isBegun && nowNs - untilNs < 0;
        }
    }
}
