package io.quorate.sim;

import io.quorate.JvmFlags;
import io.quorate.client.Channel;
import io.quorate.internal.sim.clients.ScriptedClientChannel;
import io.quorate.internal.sim.clients.ScriptedCluster;
import io.quorate.internal.sim.cluster.SimulatedDiskProbe;
import io.quorate.internal.sim.cluster.SimulatedLiveness;
import io.quorate.internal.sim.cluster.SimulatedNetwork;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounters;
import io.quorate.port.StateMachine;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs a whole cluster in virtual time by a script, so that a scenario is the same in every run.
 * Nodes, network, disks and checkers are those of a {@link Simulation}, without random faults. One
 * seed decides what is random. Times are nanoseconds since the beginning. For one thread.
 */
public final class Rehearsal {
    private static final long DELAY_NS = 50 * RunParameters.MICROS;
    private static final int WINDOW = 1 << 11;

    private final long seed;
    private final String replay;
    private final SimulationContext sim;
    private final ScriptedClientChannel way;

    /**
     * A cluster of the members that the configuration names, all of them started.
     *
     * @param config   of any member; the others have the same settings
     * @param machines makes the state machine of each life of a node, of short replies
     * @param replay   the command that runs it again, for a failure to name
     */
    public Rehearsal(final long seed, final NodeConfig config,
            final Supplier<StateMachine> machines, final String replay) {
        JvmFlags.requireCore(List.of());
        super();
        this.seed = seed;
        this.replay = replay;
        final ScriptedCluster cluster = new ScriptedCluster(seed,
                ScriptedCluster.parameters(config.raft(), config.members().size(),
                        config.disk().durability(), syncNs(config), DELAY_NS, DELAY_NS / 2,
                        config.snapshots()),
                config.raft(), config.health(), config.ingress());
        sim = cluster.sim;
        sim.submitterWindow = WINDOW;
        sim.links = new SimulatedLiveness(sim, new SeededRandom(seed),
                config.wire().hasLinks() ? 1 : 0);
        sim.probes = SimulatedDiskProbe.every(config.isDiskAsked() ? config.disk().probeNs() : 0,
                new SeededRandom(~seed));
        way = cluster.create(machines);
        sim.nodes.forEach(SimulatedNode::start);
    }

    private static long syncNs(final NodeConfig config) {
        return switch (config.disk().durability()) {
            case FSYNC -> RunParameters.MILLIS;
            case PAGE_CACHE, MEMORY -> 10 * RunParameters.MICROS;
        };
    }

    // ---- time -----------------------------------------------------------------------------------

    /** The virtual time, in nanoseconds since the beginning. */
    public long nowNs() {
        return sim.time.nowNs();
    }

    /**
     * Runs the cluster until the virtual time {@code untilNs}.
     *
     * @throws SimulationFailure if a checker finds a violation
     */
    public void passUntil(final long untilNs) {
        try {
            sim.time.runUntil(untilNs);
        } catch (final RuleViolation | RuntimeException e) {
            throw new SimulationFailure(seed, e, replay, sim.conditions.toString(),
                    sim.trace.newest());
        }
    }

    /** A hash over all that has happened: the same in every run of a seed. */
    public long hash() {
        return sim.trace.hash();
    }

    // ---- members --------------------------------------------------------------------------------

    /** The counters of a member's process, or of its last one while it is down. */
    public NodeCounters counters(final int id) {
        return sim.node(id).counters();
    }

    /** Returns the offset of a member's monotonic clock from {@link #nowNs}. */
    public long aheadNs(final int id) {
        return sim.node(id).clock().nanoTime() - nowNs();
    }

    /** Whether the process of member {@code id} is running. */
    public boolean isUp(final int id) {
        return sim.node(id).isUp();
    }

    /** The connection of one client to all members. */
    public Channel way() {
        return way;
    }

    // ---- trouble --------------------------------------------------------------------------------

    /**
     * Ends a member's process at once. With a power loss, data that was not durable may be lost.
     */
    public void crash(final int id, final boolean isPowerLost) {
        if (isUp(id)) {
            sim.node(id).crash(isPowerLost);
        }
    }

    /** Starts the process of a member that is down. */
    public void start(final int id) {
        sim.node(id).startIfDown();
    }

    /** Pauses a member's process for {@code durationNs}, while its clock goes on. */
    public void stand(final int id, final long durationNs) {
        if (isUp(id)) {
            sim.node(id).stand(durationNs, false);
        }
    }

    /** Ends any pause, disk stall and slowness of member {@code id}. */
    public void mend(final int id) {
        sim.node(id).runner().slow(0);
        if (isUp(id)) {
            sim.node(id).heal();
        }
    }

    /** Stalls a member's disk, so that nothing becomes durable for {@code durationNs}. */
    public void stallDisk(final int id, final long durationNs) {
        sim.node(id).disk().stall(durationNs);
    }

    /** Makes each duty cycle of member {@code id} take {@code byNs} longer. */
    public void slow(final int id, final long byNs) {
        sim.node(id).runner().slow(byNs);
    }

    /** Moves the clocks of member {@code id} ahead by {@code byNs}. */
    public void stepClock(final int id, final long byNs) {
        sim.node(id).clock().step(byNs);
        sim.node(id).wakeSoon();
    }

    /**
     * Makes member {@code id} transfer its leadership; returns false if no transfer starts, as when
     * it does not lead.
     */
    public boolean transfer(final int id) {
        final boolean began = isUp(id) && sim.node(id).raft().transfer(0) > 0;
        sim.node(id).wakeSoon();
        return began;
    }

    /**
     * Makes the messages of the members and of the client take longer from now on.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public void delay(final SimulatedNetwork.ExtraDelay by) {
        sim.network.extraDelay = by;
    }

    /** Drops a {@code share} of the messages from one member to another: 0 for none, 1 for all. */
    public void lose(final int from, final int to, final double share) {
        sim.network.lose(from, to, share);
    }
}
