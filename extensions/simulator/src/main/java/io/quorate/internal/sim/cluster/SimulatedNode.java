package io.quorate.internal.sim.cluster;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.LostHistoryException;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.disk.DiskContent;
import io.quorate.internal.sim.disk.SimulatedDisk;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.NodeCounters;
import io.quorate.node.Submitter;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A member across the restarts of its process: its disk and clock stay, and each start creates a
 * new agent. The agent is the production node, run when something has arrived or is due.
 */
public final class SimulatedNode {
    private final SimulationContext sim;
    private final int id;
    private final SeededRandom random;
    private final SimulatedDisk disk;
    private final SimulatedClock clock;
    private final CrashPoints crashPoints;
    private final DutyCycleRunner runner;
    private NodeAgent agent;                             // null while no process runs
    DamagedStart damagedStart;                           // null unless it waits for a repair
    private NodeCounters counters;                       // of its present life
    private SimulatedTransport wire;
    private List<Submitter> submitters;                  // one for each kind of clients
    private boolean isClockStopped;
    private long cycleBeganNs;                           // by its own clock
    private long blockedUntilNs;                         // in one call of its state machine
    private NodeAgent inCall;                            // the process whose call is slow, if any
    private long callBeganNs;                            // by its own clock
    private Throwable thrownInCall;                      // by anything in the simulation
    private int lives;                                   // over all its disks
    private boolean isAway;                              // it starts only when an operator says so
    private boolean isGivenUp;                           // it refuses its directory for good

    SimulatedNode(final SimulationContext sim, final int id, final SeededRandom random) {
        this.sim = sim;
        this.id = id;
        this.random = random;
        crashPoints = new CrashPoints(sim, this, random);
        disk = new SimulatedDisk(new DiskHost(), sim.time, sim.conditions, random.fork());
        clock = new SimulatedClock(sim, random.fork());
        runner = new DutyCycleRunner(this, random);
    }

    public void start() {
        if (isAway || isGivenUp || damagedStart != null) {
            return;
        }
        lives++;
        blockedUntilNs = 0;
        final Storage storage = disk.open();
        wire = new SimulatedTransport(sim, this);
        crashPoints.forget();
        runner.alarm.clear();
        final RaftConfig config = config();
        counters = NodeCounters.inMemory();
        sim.observer.onStart(this);
        try {
            agent = createAgent(config, storage);
        } catch (final SimulatedCrash e) {               // while it puts its storage in order
            sim.coverage.count(Fault.CRASH_WITHIN_CYCLE);
            disk.crash(random.chance(0.7));
            wire = null;
            startLater();
            return;
        }
        sim.observer.onOpened(this, agent.appliedIndex());
        submitters = sim.clients.stream().map(any -> agent.submitter(sim.submitterWindow)).toList();
        wakeSoon();
    }

    /** Creates the production node on simulated parts. */
    private NodeAgent createAgent(final RaftConfig config, final Storage storage) {
        final PlantedBug plant = sim.plant;
        final NodeDescription node = new NodeDescription(sim.settings.drawWindows(config),
                sim.settings.drawIngress(this), plant.storage(this, storage),
                plant.transport(this, sim.builds.start(this, wire)),
                plant.stateMachine(this, sim.processSetup.wrap(this, sim.machines.apply(this))),
                plant.clocks(this, crashPoints.clocks(clock.both())), counters);
        node.snapshots = sim.settings.snapshots(id);
        node.health = sim.health;
        node.probe = sim.probes.apply(this);
        node.links = sim.links.of(this);
        node.peers = sim.network.addresses.file(id);
        sim.processSetup.configure(this, node);
        final NodeAgent next = new NodeAgent(node);
        sim.builds.onStarted(this, next);
        return next;
    }

    /** The Raft settings for the process that starts. */
    public RaftConfig config() {
        return sim.settings.raft(id, random.seed());
    }

    /** Keeps the node down until {@link #comeBack}. */
    public void stayAway() {
        isAway = true;
        if (agent != null) {
            crash(true);
        }
    }

    /** Whether the member waits to cut off damaged data, or to get back what it has cut off. */
    public boolean isDamaged() {
        return damagedStart != null || stored().isRepairing();
    }

    public boolean isAway() {
        return isAway;
    }

    /** Starts the node again with its current disk. */
    public void comeBack() {
        isAway = false;
        startIfDown();
    }

    public NodeCounters counters() {
        return counters;
    }

    /** Ends the process at once. A power loss loses more data than a kill. */
    public void crash(final boolean isPowerLost) {
        disk.crash(isPowerLost);
        agent.stop();
        ended(isPowerLost);
    }

    /** Stops the process cleanly: all that it wrote is durable. */
    public void stop() {
        if (isInCall() && crashPoints.isInCycle) {       // its stand-in is paused, and holds it
            crash(false);
            return;
        }
        agent.loan().endForGood();
        agent.onClose();
        disk.closed();
        ended(false);
    }

    /** Kills the node's process and starts it again; does nothing if the node is down. */
    public void restart() {
        if (agent != null) {
            crash(false);
            start();
        }
    }

    private void ended(final boolean isHostDown) {
        sim.links.ended(this, isHostDown);
        wire.endClients(isHostDown);
        while (pollAnswers() > 0) {
            // a poll ends where its ring does, and the next goes on
        }
        runner.alarm.clear();
        agent = null;
        wire = null;
        submitters = null;
    }

    /** Pauses the process, and its clock too if the whole machine is suspended. */
    public void stand(final long durationNs, final boolean isSuspended) {
        if (runner.alarm.isPaused()) {
            return;
        }
        runner.alarm.stand(durationNs);
        isClockStopped = isSuspended && clock.suspend(durationNs);
        sim.struck(isClockStopped ? Fault.SUSPENSION : Fault.PAUSE, this);
        sim.note(Event.PAUSE, this, isClockStopped ? "stops too" : "keeps running",
                durationNs / 1000);
    }

    /** Blocks the running duty cycle for {@code durationNs}, as one slow call would. */
    public void block(final long durationNs) {
        clock.spend(durationNs);
        blockedUntilNs = sim.time.nowNs() + durationNs;
    }

    /**
     * Stays in a call of the state machine for {@code durationNs}. All else goes on meanwhile, and
     * the cycles of this node are those of its stand-in.
     */
    public void stayInCall(final long durationNs) {
        final NodeAgent life = agent;
        final long endNs = sim.time.nowNs() + durationNs;
        sim.observer.withinCycle(this);
        inCall = life;
        callBeganNs = cycleBeganNs;
        crashPoints.isInCycle = false;
        try {
            runner.letStandInRun();
            while (agent == life && (sim.time.nowNs() < endNs || isPaused())) {
                sim.time.next(Math.max(endNs, sim.time.nowNs() + RunParameters.MILLIS));
            }
        } catch (final RuntimeException | Error e) {     // which a query would only report
            thrownInCall = e;
        }
        if (agent != life || thrownInCall != null) {
            throw new InternalError("the call has no process to return to");
        }
        inCall = null;
        crashPoints.isInCycle = true;
    }

    /** Lets a command take that long, and ticks as the stand-in's thread would. */
    public void execute(final long tookNs) {
        clock.spend(tookNs);
        if (agent != null) {
            agent.cycle().tickIfOverdue();
        }
    }

    /** Whether the running process is in a slow call of its state machine. */
    public boolean isInCall() {
        return agent != null && inCall == agent;
    }

    boolean isBlocked() {
        return blockedUntilNs > sim.time.nowNs();
    }

    public boolean isPaused() {
        return runner.alarm.isPaused();
    }

    /** Ends all faults of this member: a paused process resumes, and an ended process restarts. */
    public void heal() {
        disk.heal();
        crashPoints.forget();
        final long leftNs = isBlocked() ? 0 : runner.alarm.goOn();
        clock.resume(isClockStopped ? leftNs : 0);
        isClockStopped = false;
        if (agent == null) {
            start();
        } else if (disk.isPoisoned()) {
            restart();
        }
        wakeSoon();
    }

    void deliver(final byte[] frame, final boolean isBulk) {
        if (agent != null) {
            wire.deliver(frame, isBulk);
            wakeSoon();
        } else if (damagedStart != null) {
            damagedStart.deliver(frame);
        }
    }

    /** Schedules a duty cycle a moment from now, because something has arrived. */
    public void wakeSoon() {
        if (agent != null) {
            runner.alarm.after(sim.exact != null ? 0
                    : random.between(1, 20 * RunParameters.MICROS));
        }
    }

    /** Asks this leader for a change of members. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        final CompletableFuture<ChangeAnswer> answer = agent.change(change);
        wakeSoon();
        return answer;
    }

    /** Runs one duty cycle; returns how much was done, or -1 if the process has ended. */
    int cycle() {
        final NodeAgent running = agent;
        cycleBeganNs = clock.nanoTime();
        crashPoints.isInCycle = true;
        final int work;
        try {
            work = isInCall() ? standIn(running) : running.doWork();
        } catch (final AgentTerminationException e) {
            if (thrownInCall != null) {
                LangUtil.rethrowUnchecked(thrownInCall);
            } else if (agent == running) {
                onStopped(SimulatedCrash.reasonOf(e));
            }
            return -1;
        } finally {
            crashPoints.isInCycle = false;
        }
        sim.observer.afterCycle(this);
        return work;
    }

    private int standIn(final NodeAgent running) {
        final int work = running.loan().standIn().standIn(Math.max(1, cycleBeganNs - callBeganNs));
        if (running.failure() != null) {
            throw new AgentTerminationException(running.failure());
        }
        return work;
    }

    private void onStopped(final Throwable reason) {
        if (reason instanceof SimulatedCrash) {
            sim.struck(Fault.CRASH_WITHIN_CYCLE, this);
            crash(random.chance(0.7));
        } else if (reason instanceof StorageException && disk.isPoisoned()) {
            sim.struck(Fault.DISK_ERROR, this);
            crash(random.chance(0.5));
        } else if (reason instanceof LostHistoryException && sim.observer.mayLoseWrites()) {
            sim.announce(id, "holds a history that the cluster has abandoned", 0);
            isGivenUp = true;
            stayAway();
        } else if (reason instanceof RuleViolation violation) {
            throw violation;
        } else {
            throw new IllegalStateException("node " + id + " stopped by itself", reason);
        }
        startLater();
    }

    private void startLater() {
        sim.time.after(random.exponential(2 * sim.cluster.electionNsMax()), this::startIfDown);
    }

    public void startIfDown() {
        if (agent == null) {
            start();
        }
    }

    public int id() {
        return id;
    }

    public SimulationContext sim() {
        return sim;
    }

    public boolean isUp() {
        return agent != null;
    }

    public NodeAgent agent() {
        return agent;
    }

    public Raft raft() {
        return agent.raft();
    }

    /** The role; a node that is down counts as a follower. */
    public Role role() {
        return agent == null ? Role.FOLLOWER : agent.raft().role();
    }

    public boolean isLeader() {
        return role() == Role.LEADER;
    }

    public SimulatedClock clock() {
        return clock;
    }

    /** Returns when the newest duty cycle began, by this node's clock. */
    public long cycleBeganNs() {
        return cycleBeganNs;
    }

    public CrashPoints crashPoints() {
        return crashPoints;
    }

    public DutyCycleRunner runner() {
        return runner;
    }

    SimulatedTransport wire() {
        return wire;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    /** What the disk would surely keep over a crash. */
    public DiskContent stored() {
        return disk.content();
    }

    /** The submitter through which those clients reach the running process. */
    public Submitter submitter(final SimulatedClientGroup clients) {
        return submitters.get(sim.clients.indexOf(clients));
    }

    /** Delivers the waiting answers to the clients, and returns how many there were. */
    int pollAnswers() {
        int count = 0;
        for (int i = 0; i < submitters.size(); i++) {
            final SimulatedClientGroup clients = sim.clients.get(i);
            count += submitters.get(i).poll(answer -> clients.onAnswer(this, answer),
                    Integer.MAX_VALUE);
        }
        return count;
    }

    public int lives() {
        return lives;
    }

    /** A number that only the present process of this member has. */
    public int processId() {
        return lives * sim.cluster.nodes() + id;
    }

    /** Connects the disk to this node and its cluster. */
    private final class DiskHost implements SimulatedDisk.Host {
        @Override
        public int id() {
            return id;
        }

        @Override
        public boolean hasExactTiming() {
            return sim.exact != null;
        }

        @Override
        public void wakeSoon() {
            SimulatedNode.this.wakeSoon();
        }

        @Override
        public void onPortCall() {
            crashPoints.onPortCall();
        }

        @Override
        public void onPerilousMoment() {
            crashPoints.onPerilousMoment();
        }

        @Override
        public void onOtherDisk() {
            sim.observer.onOtherDisk(SimulatedNode.this);
        }

        @Override
        public void onAppend(final SimulatedEntry entry, final long termBefore) {
            sim.observer.onAppend(SimulatedNode.this, entry, termBefore);
        }

        @Override
        public void onTruncate(final long index, final long lastIndex) {
            sim.observer.onTruncate(SimulatedNode.this, index, lastIndex);
        }

        @Override
        public void struck(final Fault fault) {
            sim.struck(fault, SimulatedNode.this);
        }

        @Override
        public void note(final Event event, final String label, final long a, final long b,
                final long c, final long d) {
            sim.note(event, SimulatedNode.this, label, a, b, c, d);
        }
    }
}
