package io.quorate.internal.sim.clients;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.cluster.SimulatedLiveness;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.ProcessFaults;
import io.quorate.internal.sim.settings.FaultSwitches;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A cluster without random faults and random load: only what a script does happens to it. */
public final class ScriptedCluster {
    private static final int FRAME_BYTES = 8192;
    private static final int CHUNK_BYTES = 1 << 16;

    /** The parts of the simulation; a script may replace some before {@link #create}. */
    public final SimulationContext sim;
    public final InvariantChecker checks;
    private final SeededRandom random;

    /**
     * Prepares a cluster.
     *
     * @param raft of any founder; all members have the same settings
     */
    public ScriptedCluster(final long seed, final RunParameters parameters, final RaftConfig raft,
            final HealthLimits health, final IngressConfig ingress) {
        random = new SeededRandom(seed);
        sim = new SimulationContext(parameters, FaultSwitches.none(), raft.detection(), health,
                null, random.fork());
        checks = InvariantChecker.attachTo(sim);
        ProcessFaults.attachTo(sim, checks);
        sim.founders = raft.configuration();
        sim.settings.leadAs(raft);
        sim.ingress = ingress;
        sim.links = new SimulatedLiveness(sim, new SeededRandom(seed), 0);
        random.fork();                                   // skipped, so that seeds keep their runs
    }

    /**
     * Returns the parameters of a run without any faults.
     *
     * @param members  how many there are, those that join later included
     * @param syncNs   how long a disk takes to make something durable
     * @param delayNs  how long a message travels
     * @param jitterNs the mean random delay that is added to that
     * @param snapshots when members take snapshots
     */
    public static RunParameters parameters(final RaftConfig raft, final int members,
            final Durability durability, final long syncNs, final long delayNs,
            final long jitterNs, final SnapshotPolicy snapshots) {
        return new RunParameters(
                new RunParameters.Cluster(members, durability, raft.heartbeatNs(),
                        raft.electionTimeoutNsMin(), raft.electionTimeoutNsMax(),
                        raft.promiseNs(), raft.windowMessages(), raft.windowBytes(),
                        raft.maxUncommitted()),
                new RunParameters.Network(0, 0, 0, 0, 0, 0, true, delayNs, jitterNs, FRAME_BYTES),
                new RunParameters.Disk(syncNs, CHUNK_BYTES),
                new RunParameters.Load(RunParameters.SECONDS, 1, 1, 0), List.of(),
                RunParameters.SECONDS,
                new RunParameters.Compaction(snapshots, FRAME_BYTES), 0);
    }

    /** Creates the members without starting them, and returns one client's channel to them. */
    public ScriptedClientChannel create(final Supplier<StateMachine> machines) {
        final ScriptedClientChannel channel =
                new ScriptedClientChannel(sim, checks.replies, sim.conditions.network().delayNs());
        sim.clients.add(channel);
        sim.machines = node -> machines.get();
        random.fork();                                   // skipped, so that seeds keep their runs
        sim.createNodes(random);
        return channel;
    }

    /**
     * Appends a command of at least 8 bytes directly to a leader's log; no client gets an answer.
     */
    public void propose(final SimulatedNode leader, final UnsafeBuffer command) {
        command.putLong(0, checks.replies.nextCommandNumber());
        leader.raft().propose(EntryType.COMMAND, command, 0, command.capacity());
        leader.wakeSoon();
    }
}
