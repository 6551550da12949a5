package io.quorate.benchmarks.virtual;

import io.quorate.benchmarks.network.Arrivals;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.clients.ScriptedClientChannel;
import io.quorate.internal.sim.clients.ScriptedCluster;
import io.quorate.internal.sim.cluster.ExactTiming;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.BootstrapFaults;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.sim.Event;
import io.quorate.wire.Message;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A simulated cluster for measurements. Members, disks and checkers are the simulator's own, and
 * all times are exact. One thread; the seed decides everything.
 */
public final class VirtualCluster implements ExactTiming {
    public static final long ID = RunParameters.CLUSTER_ID;
    private static final int QUIET_EVENTS_MAX = 50_000_000;
    private static final int WINDOW = 64;
    /** What members accept from clients. */
    public static final IngressConfig INGRESS = new IngressConfig(64, 0, 4096);

    private final VirtualClusterSettings settings;
    private final SplittableRandom random;
    private final Arrivals arrivals;
    private final ScriptedCluster cluster;
    private final SimulationContext sim;
    private final ScriptedClientChannel clients;
    private Consumer<SimulatedNode> watcher = node -> {};
    private long sent;
    private long sentBytes;

    public VirtualCluster(final VirtualClusterSettings settings) {
        this(settings, 0);
    }

    /** The same, on disks that take so long to sync; 0 for logs in memory. */
    public VirtualCluster(final VirtualClusterSettings settings, final long syncNs) {
        this(settings, 0, () -> (index, command, offset, length, reply) -> 0, syncNs, INGRESS);
    }

    /**
     * A cluster on logs in memory.
     *
     * @param spares   how many members are there to join later
     * @param machines makes the state machine of each life of a member
     */
    public VirtualCluster(final VirtualClusterSettings settings, final int spares,
            final Supplier<StateMachine> machines, final IngressConfig ingress) {
        this(settings, spares, machines, 0, ingress);
    }

    private VirtualCluster(final VirtualClusterSettings settings, final int spares,
            final Supplier<StateMachine> machines, final long syncNs,
            final IngressConfig ingress) {
        this.settings = settings;
        random = new SplittableRandom(settings.seed());
        arrivals = new Arrivals(settings.wire().network(), ~settings.seed());
        final int members = settings.nodes() + spares;
        final RaftConfig raft = RaftConfig.of(ID, 1,
                IntStream.rangeClosed(1, settings.nodes()).boxed().toList(),
                settings.heartbeatNs(), settings.timeoutNsMin(), settings.timeoutNsMax(),
                settings.seed()).with(settings.detection());
        final long delayNs = settings.wire().delayNsMin();
        cluster = new ScriptedCluster(settings.seed(), ScriptedCluster.parameters(raft, members,
                syncNs == 0 ? Durability.MEMORY : Durability.FSYNC, syncNs, delayNs, 0,
                SnapshotPolicy.OFF), raft, HealthLimits.off(), ingress);
        sim = cluster.sim;
        sim.exact = this;
        sim.submitterWindow = WINDOW;
        clients = cluster.create(machines);
        for (final SimulatedNode node : sim.nodes) {
            node.start();
        }
        // On a bad network all members may never answer in time.
        new BootstrapFaults(sim, cluster.checks.commitment).begin();
    }

    public VirtualClusterSettings settings() {
        return settings;
    }

    public SplittableRandom random() {
        return random;
    }

    public long nowNs() {
        return sim.time.nowNs();
    }

    /** Bytes of the messages that were sent so far. */
    public long sentBytes() {
        return sentBytes;
    }

    /** Messages that were sent so far. */
    public long sent() {
        return sent;
    }

    /** How often a member's disk has made entries durable. */
    public long syncs() {
        long syncs = 0;
        for (final Role role : Role.values()) {
            syncs += sim.coverage.of(role, Event.SYNC_LOG);
        }
        return syncs;
    }

    public List<SimulatedNode> nodes() {
        return sim.nodes;
    }

    /** The connections of one client to all members. */
    public ScriptedClientChannel clients() {
        return clients;
    }

    /** Sets a listener that is called with each member that has just done work. */
    public void watch(final Consumer<SimulatedNode> by) {
        watcher = by;
    }

    @Override
    public void onWorked(final SimulatedNode node) {
        watcher.accept(node);
    }

    /** Appends a command to a leader's log. */
    public void propose(final SimulatedNode leader, final UnsafeBuffer command) {
        cluster.propose(leader, command);
    }

    /** Transfers the leadership; again if a lost message lets the transfer fail. */
    void startNewTerm() {
        final long term = leader().raft().term();
        while (leader().raft().term() == term) {
            final Future<?> transfer = leader().agent().transfer(0);
            leader().wakeSoon();
            until(() -> transfer.isDone() && isSettled());
        }
    }

    @Override
    public long delayNs(final int from, final int to, final Message message, final int length,
            final boolean isBulk) {
        sent++;
        sentBytes += length;
        final VirtualClusterSettings.Wire wire = settings.wire();
        final long spread = wire.delayNsMax() - wire.delayNsMin();
        final long delayNs = wire.delayNsMin() + (spread > 0 ? random.nextLong(spread + 1) : 0);
        return delayNs + (arrivals.ofMessage(from, to, length, nowNs()) - nowNs())
                + (message instanceof VoteReply reply && !reply.isPreVote() ? wire.voteDelayNs()
                        : 0);
    }

    /** Runs the simulation until {@code holds} is true. */
    public void until(final BooleanSupplier holds) {
        for (int i = 0; !holds.getAsBoolean(); i++) {
            if (i == QUIET_EVENTS_MAX) {
                throw new IllegalStateException("the simulation did not reach the expected state"
                        + " within " + i + " events: " + sim.describe());
            }
            sim.time.next(Long.MAX_VALUE);
        }
    }

    /** Runs the simulation for {@code durationNs} of virtual time. */
    public void pass(final long durationNs) {
        sim.time.runFor(durationNs);
    }

    /** The leader of the highest term; null while there is none. */
    public SimulatedNode leader() {
        return sim.leader();
    }

    /** Returns whether there is a leader, and every running member has committed its whole log. */
    public boolean isSettled() {
        final SimulatedNode leader = leader();
        if (leader == null) {
            return false;
        }
        final Configuration members = leader.raft().configuration();
        for (final SimulatedNode node : sim.nodes) {
            final boolean counts = node.isUp() && members.member(node.id()) != null;
            if (counts && (node != leader && node.raft().leaderId() != leader.id()
                    || node.raft().commitIndex() != leader.raft().lastIndex()
                    || node.raft().lastIndex() != leader.raft().lastIndex())) {
                return false;
            }
        }
        return true;
    }
}
