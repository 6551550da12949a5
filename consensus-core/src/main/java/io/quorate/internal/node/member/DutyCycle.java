package io.quorate.internal.node.member;

import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.admin.AdminRequestHandler;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.health.HealthyLeaderPolicy;
import io.quorate.internal.node.health.MemberReporter;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.requests.Ingress;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.snapshots.ApplyPipeline;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.RaftEventLogger;
import io.quorate.internal.ports.WaitingIdleStrategy;
import io.quorate.internal.raft.Raft;
import io.quorate.node.Clocks;
import io.quorate.node.NodeCounter;
import io.quorate.port.Liveness;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Role;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * The duty cycle of a member: the whole program, in the order in which it happens, and how long it
 * may pause. {@link NodeAgent} creates the parts. During a slow call of the state machine, a
 * {@code StandIn} runs {@link #runWhileLent} in its place.
 */
public final class DutyCycle {
    private static final int READ_LIMIT = 1024;          // waiting reads that one cycle answers
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(100);  // of committed entries
    private static final long WARN_NS = TimeUnit.SECONDS.toNanos(5);

    private final Loan loan;
    private final Raft raft;
    private final Storage storage;
    private final Transport transport;
    private final Liveness liveness;
    private final Clocks clocks;
    private final RequestPipeline pipeline;
    private final Ingress ingress;
    private final ApplyPipeline apply;
    private final Applier applier;
    private final AdminRequestHandler admin;
    private final HealthyLeaderPolicy health;
    private final PeerAddresses peerAddresses;
    private final Consumer<String> warn;
    private final MemberReporter reporter;
    private final RaftEventLogger events;
    private final IdleCycleSkipper skipper = new IdleCycleSkipper();
    private final Liveness.LostHandler onLost;
    private final CatchUpWatch catchUp;                  // null unless somebody asks
    private long nowNs;
    private long ownCycleNs;                             // when the own thread last began one
    private long warnNs;                                 // the length of a call that is logged next
    private long seenIndex;
    private boolean isWokenBySyncs;
    private volatile boolean needsSyncNews = true;       // else a follower's reply must come first
    private long publishedIndex;                         // the last that was handed to the disk

    DutyCycle(final NodeDescription node, final Raft raft, final RequestPipeline pipeline,
            final ApplyPipeline apply, final HealthyLeaderPolicy health,
            final PeerAddresses peerAddresses, final MemberReporter reporter,
            final AdminRequestHandler admin) {
        this.raft = raft;
        this.pipeline = pipeline;
        this.apply = apply;
        this.health = health;
        this.peerAddresses = peerAddresses;
        this.reporter = reporter;
        this.admin = admin;
        storage = node.storage;
        transport = node.transport;
        liveness = node.links;
        clocks = node.clocks;
        nowNs = clocks.monotonic().nanoTime();
        ownCycleNs = nowNs;
        loan = pipeline.loan;
        applier = apply.applier;
        onLost = raft::onConnectionLost;
        warn = node.log::warn;
        catchUp = node.isCatchUpWatched
                ? new CatchUpWatch(pipeline.barriers, node.config.electionTimeoutNsMax()) : null;
        ingress = new Ingress(node, raft, pipeline, peerAddresses, admin::take);
        reporter.publish(nowNs);
        events = new RaftEventLogger(node.config, raft, liveness,
                () -> node.counters.get(NodeCounter.CORRUPT), admin::explanation, node.log, nowNs);
    }

    /** Runs one duty cycle, or only polls for messages while idle; returns the work done. */
    int run() {
        final int received = poll();
        // Read after polling, so that a lease promise which has just arrived counts from now on.
        final long readNs = clocks.monotonic().nanoTime();
        if (received == 0 && skipper.lasts(readNs)) {
            return 0;
        }
        nowNs = readNs;
        ownCycleNs = readNs;
        warnNs = WARN_NS;
        loan.onCycle();
        final int work = received + act(0) + (loan.wasTaken() ? 1 : 0);
        seenIndex = raft.lastIndex();                    // snapshots can move it, too
        if (work == 0 && storage.votes().isDurable()) {
            skipper.begin(nowNs, nextDeadlineNs());
        } else {
            skipper.end();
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
        if (!sendsBeforeItWrites()) {
            endBatch();
        }
        return work + raft.pollDurable();                                // what the disk wrote
    }

    /** A leader's own disk can wait, as each follower's begins later. */
    private boolean sendsBeforeItWrites() {
        return isWokenBySyncs && raft.role() == Role.LEADER;
    }

    private void endBatch() {
        publishedIndex = raft.lastIndex();
        storage.log().endBatch();
    }

    private boolean isAskedByOthers() {
        return apply.snapshots.isAsked() || admin.mailbox().hasNews()
                || pipeline.barriers.hasNews();
    }

    /**
     * Runs the timers, applies committed entries, and sends the messages that are due. A stand-in
     * leaves out the steps that call the state machine, or read what that changes.
     *
     * @param turnNs for a stand-in, how long the loop's turn has lasted
     */
    private int act(final long turnNs) {
        final boolean isLent = loan.isTaken();
        pipeline.reads.watch().checkForSuspend(nowNs);           // was the machine suspended?
        int work = raft.onTime(nowNs);                           // elections, heartbeats
        work += admin.runTasks(nowNs);                           // what operators ask for
        work += isLent ? checkHealthDuringCall(turnNs)           // is this member fit to lead?
                : health.checkHealth(nowNs, applier.appliedIndex());
        peerAddresses.refresh(nowNs);                            // where are the members?
        peerAddresses.logNewWarnings(warn);
        work += raft.emit(transport);                            // messages to members
        if (sendsBeforeItWrites()) {
            transport.flush();
            endBatch();
        }
        work += isLent ? 0 : applyEntries();                     // snapshots, state machine
        work += pipeline.expireRequests(nowNs);                  // requests of unknown outcome
        work += isLent ? 0 : answerReads();
        pipeline.announcer.onCycle(nowNs);                       // tell clients of a new leader
        if (isLent || health.monitor().applyNs() > BUSY_NS && apply.isBusy()) {
            pipeline.announceBusy(nowNs);
        }
        work += pipeline.router.flush();                         // replies to clients
        transport.flush();
        if (!isLent) {
            pipeline.admission.updateUsage(nowNs, raft.commitIndex(), applier.appliedIndex(),
                    applier.appliedBytes(), applier.restoredIndex());
            pipeline.authorizer.onCycle(nowNs,
                    apply.snapshots.isRestoring() ? 0 : applier.appliedIndex());
        }
        reporter.publish(nowNs);                                 // counters
        pipeline.admission.logRefusals(nowNs);
        events.onCycle(nowNs);
        return work;
    }

    private int applyEntries() {
        if (apply.snapshots.isAsked()) {
            pipeline.router.flush();         // or the client would ask again during a long copy
        }
        transport.flush();                   // peers need not wait for the state machine
        return apply.doWork(nowNs);
    }

    private int answerReads() {
        final boolean isRestoring = apply.snapshots.isRestoring();
        int work = pipeline.reads.answerReads(applier.appliedIndex(), !isRestoring, READ_LIMIT);
        if (!isRestoring) {
            work += pipeline.barriers.poll(applier.appliedIndex(), apply.visibleIndex(), nowNs);
        }
        if (catchUp != null) {
            catchUp.onCycle(isRestoring, nowNs);
        }
        return work;
    }

    // ---- during a slow call ---------------------------------------------------------------------

    /** Runs a cycle that neither calls the state machine nor replaces the log. */
    int runWhileLent(final long turnNs) {
        skipper.end();
        raft.compaction().keepLog(true);
        int work = applier.routeReplies() + ingress.pollTransport() + pollLinksAndDisk();
        raft.compaction().keepLog(false);
        nowNs = clocks.monotonic().nanoTime();
        work += act(turnNs);
        if (turnNs > warnNs && loan.standIn().isCallOf(loan)) {
            warnNs = 2 * turnNs;
            warn.accept(reporter.slowCall());
        }
        return work;
    }

    /** Does in virtual time what the stand-in's thread does when time passes during a call. */
    public void tickIfOverdue() {
        if (clocks.monotonic().nanoTime() - ownCycleNs >= applier.budgetNs) {
            loan.standIn().tick();
        }
    }

    private int checkHealthDuringCall(final long turnNs) {
        if (health.isStalled() && raft.role() != Role.LEADER) {
            pipeline.reads.onAbandoned();
        }
        final boolean isAwaited = ingress.hasRequests() || pipeline.reads.waiting() > 0
                || raft.commitIndex() > applier.finishedIndex();
        // Each successor would make that call too.
        return health.checkDuringCall(nowNs, applier, turnNs,
                isAwaited && !loan.isIn(Loan.Call.LEADING));
    }

    // ---- waiting --------------------------------------------------------------------------------

    /** Creates an idle strategy that waits for the transport. */
    IdleStrategy idle(final IdleStrategy otherwise) {
        final WaitingIdleStrategy idle =
                new WaitingIdleStrategy(transport, this::idleNs, otherwise);
        wakeBy(idle::wake);
        return idle;
    }

    /** Sets what wakes the node's thread after a submission, a lost connection or a sync. */
    public void wakeBy(final Runnable waker) {
        pipeline.submitters.wakeBy(waker);
        liveness.wakeBy(waker);
        isWokenBySyncs = storage.log().wakeBy(() -> {
            if (needsSyncNews) {
                waker.run();
            }
        });
    }

    /**
     * Returns how long the thread may wait if nothing arrives. It does not wait while a request is
     * queued, or while the disk does something whose end wakes nobody.
     */
    public long idleNs() {
        needsSyncNews = raft.awaitsOwnDisk() || apply.sampler.isOn();    // which times each sync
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
        return pipeline.timeEntries.nextDeadlineNs(applier.appliedIndex(),
                pipeline.forwarded.nextDeadlineNs(pipeline.reads.nextDeadlineNs(ofMemberNs)));
    }

    /**
     * Returns when the newest full cycle began, at no cost to the cycle. Any thread may call it.
     */
    public long lastCycleNs() {
        VarHandle.acquireFence();                        // so that each call reads anew
        return ownCycleNs;
    }

    /** Whether the state has been up to date since it was last loaded. Any thread may call it. */
    public boolean hasCaughtUp() {
        return catchUp.hasCaughtUp();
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
