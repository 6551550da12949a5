package io.quorate.node.engine;

import io.quorate.node.Clocks;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.SnapshotPolicy;
import io.quorate.node.addresses.AddressWarnings;
import io.quorate.node.addresses.PeerAddresses;
import io.quorate.node.status.DamageReport;
import io.quorate.node.status.ExplanationBuilder;
import io.quorate.port.Liveness;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import java.lang.invoke.VarHandle;

/**
 * The duty cycle of a node: the whole program, in the order in which it happens. It creates the
 * node's parts and has no thread, file or clock of its own, so the simulator runs the same object
 * in virtual time.
 */
public final class DutyCycle {
    private static final int READ_LIMIT = 1024;          // waiting reads that one cycle answers

    public final Raft raft;
    public final RequestPipeline pipeline;
    public final ApplyPipeline apply;
    public final PeerAddresses peerAddresses;
    public final AdminRequestHandler admin;
    public final IdleWaitPolicy idleWait;
    public Liveness liveness = Liveness.NONE;
    public HealthyLeaderPolicy health;
    private final Storage storage;
    private final Transport transport;
    private final Clocks clocks;
    private final AddressWarnings addressWarnings;
    private final CounterPublisher counterPublisher;
    private final IdleCycleSkipper idleShortcut = new IdleCycleSkipper();
    private final Liveness.LostHandler onLost;
    private long nowNs;
    private long seenIndex;

    public DutyCycle(final RaftConfig config, final IngressConfig limits,
            final SnapshotPolicy policy, final Storage storage, final Transport transport,
            final StateMachine stateMachine, final Clocks clocks, final NodeCounters counters) {
        this.storage = storage;
        this.transport = transport;
        this.clocks = clocks;
        nowNs = clocks.monotonic().nanoTime();
        raft = new Raft(config, storage, nowNs);
        raft.watchPieces(transport::piecesFrom);
        pipeline = new RequestPipeline(raft, config, limits, storage, transport, stateMachine,
                clocks, counters.values());
        peerAddresses = new PeerAddresses(config, raft, storage.votes().identity(), transport,
                pipeline.receiver, nowNs);
        addressWarnings = new AddressWarnings(raft, peerAddresses);
        apply = new ApplyPipeline(config, limits, policy, storage, stateMachine, clocks, pipeline,
                raft);
        onLost = raft::onConnectionLost;
        admin = new AdminRequestHandler(config.self(), raft, storage.log(), pipeline, peerAddresses,
                apply.snapshots, counters, this::explain);
        pipeline.requests.adminHandler(admin::take);
        health = new HealthyLeaderPolicy(HealthLimits.off(), raft, config, nowNs);
        counterPublisher = new CounterPublisher(counters, raft, storage, transport, pipeline,
                apply.applier, apply.snapshots);
        counterPublisher.publish(health, liveness, nowNs);
        idleWait = new IdleWaitPolicy(storage, raft, pipeline,
                () -> nextDeadlineNs() - clocks.monotonic().nanoTime());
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

    /** Runs the timers, applies committed entries, and sends the messages that are due. */
    private int act() {
        pipeline.reads.watch().checkForSuspend(nowNs);                 // was the machine suspended?
        int work = raft.onTime(nowNs);                           // elections, heartbeats
        work += admin.runTasks(nowNs);                           // what operators ask for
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
        pipeline.announceLeader(nowNs);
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

    /** Publishes that this node neither leads nor knows a leader, as it runs no more cycles. */
    public void publishNoLeader() {
        apply.sampler.forgetLags();
        counterPublisher.publishNoLeader();
    }

    /** Explains why the cluster makes no progress. */
    public Explanation explain() {
        final Explanation waits = ExplanationBuilder.of(raft.status().standing(),
                health.waiting(nowNs, apply.applier.appliedIndex(), pipeline.reads.waiting(),
                        pipeline.admission.recent(nowNs)),
                ClusterHealth.of(raft));
        return DamageReport.addTo(addressWarnings.addTo(waits), raft);
    }

    /** Returns the time, on the node's clock, at which work is due even if no message arrives. */
    public long nextDeadlineNs() {
        if (apply.isBusy()) {
            return nowNs;
        }
        final long ofMemberNs = peerAddresses.nextDeadlineNs(health.nextDeadlineNs(nowNs));
        return pipeline.timeEntries.nextDeadlineNs(apply.applier.appliedIndex(),
                pipeline.forwarded.nextDeadlineNs(pipeline.reads.nextDeadlineNs(ofMemberNs)));
    }

    /**
     * Returns when the newest full cycle began, at no cost to the cycle. Any thread may call it.
     */
    public long lastCycleNs() {
        VarHandle.acquireFence();                        // so that each call reads anew
        return nowNs;
    }
}
