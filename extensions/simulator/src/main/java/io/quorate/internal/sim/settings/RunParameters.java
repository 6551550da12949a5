package io.quorate.internal.sim.settings;

import io.quorate.node.SnapshotPolicy;
import io.quorate.port.Durability;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;

/**
 * The parameters that a seed draws for a run. Each kind of fault is on or off, with a random
 * strength: runs with few kinds of faults find bugs that runs with all of them hide (swarm
 * testing).
 *
 * @param cluster  who takes part, and how they are configured
 * @param network  how frames are lost and delayed
 * @param disk     how long the disks take
 * @param load     what clients do
 * @param troubles the kinds of trouble that come and go
 * @param calmNs   the mean time from one trouble to the next
 * @param compaction when snapshots are taken
 * @param driftPpmMax by how much the rates of clocks may be wrong, in millionths
 */
public record RunParameters(Cluster cluster, Network network, Disk disk, Load load,
        List<Fault> troubles, long calmNs, Compaction compaction, long driftPpmMax) {
    public static final long CLUSTER_ID = 0x51_0A_7EL;
    public static final long MICROS = 1_000;
    public static final long MILLIS = 1_000_000;
    public static final long SECONDS = 1_000_000_000;
    private static final long DRIFT_PPM_MAX = 20_000;

    private static final List<Fault> KINDS = List.of(Fault.PARTITION, Fault.ONE_WAY_PARTITION,
            Fault.ISOLATION, Fault.BRIDGE, Fault.RING, Fault.FLAPPING,
            Fault.SLEEPING_LEADER, Fault.CRASH, Fault.STOP,
            Fault.CRASH_WITHIN_CYCLE, Fault.CRASH_OF_ALL, Fault.DISK_STALL, Fault.DISK_ERROR,
            Fault.NO_ROOM, Fault.BACK_PRESSURE, Fault.PAUSE, Fault.SUSPENSION, Fault.TRANSFER);

    /** Who takes part, and how they are configured. */
    public record Cluster(int nodes, Durability durability, long heartbeatNs, long electionNsMin,
            long electionNsMax, long promiseNs, int windowMessages, int windowBytes,
            int maxUncommitted) {
        /** Whether members keep their logs when their processes end. */
        public boolean canRestart() {
            return durability != Durability.MEMORY;
        }
    }

    /** Loss and delay of frames: probabilities of each frame, and times. */
    public record Network(double loss, double duplication, double replay, double corruption,
            double refusal,
            double delayed, boolean isOrdered, long delayNs, long jitterNs, int frameCapacity) {
        /** Returns a copy of these network parameters without faults. */
        public Network calm() {
            return new Network(0, 0, 0, 0, 0, 0, isOrdered, delayNs, jitterNs, frameCapacity);
        }
    }

    /** How long the disks take, and how many bytes of log lie in one piece. */
    public record Disk(long syncNs, int chunkBytes) {
    }

    /**
     * What clients do: how often they come, with how many commands at once, and how long; and what
     * time a state machine takes for one of them.
     */
    public record Load(long meanNs, int burst, int payloadBytes, long applyNs) {
    }

    /** When snapshots are taken, what they leave of the log, and how fast they are written. */
    public record Compaction(SnapshotPolicy policy, int sliceBytes) {
    }

    /** Draws everything that is not given. */
    public static RunParameters draw(final SeededRandom random, final int nodes,
            final Durability durability) {
        final Cluster cluster = drawCluster(random, nodes, durability);
        final Network network = drawNetwork(random, cluster.electionNsMin());
        final Disk disk = new Disk(random.logUniform(100 * MICROS, 20 * MILLIS),
                (int) random.logUniform(256, 1 << 16));
        final Load load = new Load(random.logUniform(50 * MILLIS, 1000 * MILLIS),
                (int) random.logUniform(1, 12), (int) random.logUniform(16, 1000),
                random.chance(0.3) ? random.logUniform(MICROS, 50 * MICROS) : 0);
        final List<Fault> troubles = new ArrayList<>();
        for (final Fault kind : KINDS) {
            if (random.chance(0.5) && (cluster.canRestart() || !endsAProcess(kind))) {
                troubles.add(kind);
            }
        }
        return new RunParameters(cluster, network, disk, load, List.copyOf(troubles),
                random.logUniform(300 * MILLIS, 8 * SECONDS), drawCompaction(random),
                DRIFT_PPM_MAX);
    }

    /**
     * Returns parameters that test leases: frequent leader changes, partitions and requests, and
     * clocks that drift by up to {@code ppm} millionths.
     */
    public RunParameters withLeases(final long ppm) {
        final Cluster c = cluster;
        return new RunParameters(new Cluster(Math.max(3, c.nodes), c.durability, c.heartbeatNs,
                4 * c.heartbeatNs, 5 * c.heartbeatNs, 4 * c.heartbeatNs, c.windowMessages,
                c.windowBytes, c.maxUncommitted), network.calm(), new Disk(MILLIS, disk.chunkBytes),
                new Load(10 * MILLIS, 2, load.payloadBytes, 0),
                List.of(Fault.ISOLATION, Fault.TRANSFER), 500 * MILLIS, compaction,
                ppm);
    }

    /** Parameters in which a round trip takes a heartbeat interval, and elections take longer. */
    public RunParameters withLongRoundTrips(final SeededRandom random) {
        final Cluster c = cluster;
        final long minNs = Math.max(c.electionNsMin, (long) (c.heartbeatNs * random.factor(5, 9)));
        final Network n = network;
        return new RunParameters(new Cluster(c.nodes, c.durability, c.heartbeatNs, minNs,
                Math.max(c.electionNsMax, (long) (minNs * random.factor(1.3, 2.5))),
                c.promiseNs == 0 ? 0 : minNs, c.windowMessages, c.windowBytes, c.maxUncommitted),
                new Network(n.loss, n.duplication, n.replay, n.corruption, n.refusal, n.delayed,
                        n.isOrdered, (long) (c.heartbeatNs * random.factor(0.3, 0.6)),
                        c.heartbeatNs / 20, n.frameCapacity),
                disk, load, troubles, calmNs, compaction, driftPpmMax);
    }

    private static boolean endsAProcess(final Fault kind) {
        return switch (kind) {
            case CRASH, CRASH_WITHIN_CYCLE, CRASH_OF_ALL, STOP, DISK_ERROR -> true;
            default -> false;
        };
    }

    private static Compaction drawCompaction(final SeededRandom random) {
        final SnapshotPolicy policy = new SnapshotPolicy(random.logUniform(1, 100), 0, 0,
                random.chance(0.5) ? 0 : random.logUniform(1, 200));
        return new Compaction(random.chance(0.2) ? SnapshotPolicy.OFF : policy,
                (int) random.logUniform(1, 4096));
    }

    private static Cluster drawCluster(final SeededRandom random, final int nodes,
            final Durability durability) {
        final int drawnNodes = new int[] {1, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7, 7}[random.below(12)];
        final Durability drawn = random.chance(0.75) ? Durability.FSYNC : Durability.PAGE_CACHE;
        final long heartbeatNs = random.logUniform(50 * MILLIS, 150 * MILLIS);
        final long electionNsMin = (long) (heartbeatNs * random.factor(2, 6));
        return new Cluster(nodes == 0 ? drawnNodes : nodes,
                durability == null ? drawn : durability, heartbeatNs, electionNsMin,
                (long) (electionNsMin * random.factor(1.2, 2.5)),
                random.chance(0.3) ? electionNsMin : 0, 1 << random.below(7),
                (int) random.logUniform(64, 1 << 16), (int) random.logUniform(4, 2000));
    }

    private static Network drawNetwork(final SeededRandom random, final long electionNsMin) {
        final boolean isBad = random.chance(0.75);
        return new Network(drawRate(random, isBad, 0.3), drawRate(random, isBad, 0.3),
                drawRate(random, isBad, 0.2), drawRate(random, isBad, 0.05),
                drawRate(random, isBad, 0.3),
                drawRate(random, isBad, 0.02), random.chance(0.5),
                random.logUniform(20 * MICROS, electionNsMin / 40),
                random.logUniform(10 * MICROS, electionNsMin / 20),
                (int) random.logUniform(200, 8192));
    }

    private static double drawRate(final SeededRandom random, final boolean isBad,
            final double max) {
        final boolean isThere = random.chance(0.5);
        final double rate = random.factor(0.001, max);
        return isBad && isThere ? rate : 0;
    }
}
