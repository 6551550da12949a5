package io.quorate.shard;

import io.quorate.internal.abilities.Placement;
import io.quorate.internal.abilities.Shard;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.shard.IdleLoops;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.internal.shard.ShardLeaderBalancer;
import io.quorate.internal.shard.ShardLoop;
import io.quorate.internal.shard.SharedLivenessLinks;
import io.quorate.internal.shard.SharedTransport;
import io.quorate.node.ClusterHealth;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Role;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;

/**
 * One member of a cluster whose keys are spread over {@code shards} Raft groups. Every member has a
 * copy of each shard. Leaders are spread over the members, so the loss of one member stops only the
 * shards that it led, and only until their next election.
 * <pre>
 *   try (ShardedNode node = ShardedNode.launch(NodeConfig.load(file), shard -> new Store())) {
 *       ...
 *   }
 * </pre>
 * The groups share their connections to the other members, the links of {@code detector.link},
 * and as few threads as the processors suggest. Each has its log and snapshots in a directory of
 * its own. A group that fails stops alone, which is logged. Any thread may call.
 *
 * <p>If one shard falls behind, the member buffers its incoming messages up to
 * {@code window-bytes}, and at least 4 MiB. Beyond that it drops them and logs a warning. Nothing
 * is lost, because the senders send them again.
 */
public final class ShardedNode implements AutoCloseable {
    /** The least that may wait for one group. A leader's whole window always may. */
    private static final int BACKLOG_BYTES_MIN = 4 << 20;
    private static final int BACKLOG_BYTES_MAX = 1 << 30;
    /** Room for the headers of a window's messages, and for heartbeats. */
    private static final int HEADER_BYTES = 1 << 20;

    private final List<RaftNode> nodes;
    private final List<ShardLoop> loops;

    private ShardedNode(final List<RaftNode> nodes, final List<ShardLoop> loops) {
        this.nodes = nodes;
        this.loops = loops;
    }

    /**
     * Starts the groups of all shards.
     *
     * @param stateMachines makes the state machine of each shard, from 0
     * @throws ConfigException if the directory was founded with another number of shards; otherwise
     *                         what {@link RaftNode#launch} throws
     */
    public static ShardedNode launch(final NodeConfig config,
            final IntFunction<StateMachine> stateMachines) {
        return launch(config, stateMachines, Runtime.getRuntime().availableProcessors() / 2);
    }

    /** Starts the groups of all shards on that many threads, but on one for each at most. */
    static ShardedNode launch(final NodeConfig config,
            final IntFunction<StateMachine> stateMachines, final int threads) {
        checkDirectory(config);
        final SharedTransport transport = new SharedTransport(
                NodeParts.standard().transportOf(config), config.clusterId(),
                backlogBytes(config), System::nanoTime);
        NodeParts parts = NodeParts.standard().transport(transport);
        if (config.wire().hasLinks()) {
            parts = parts.liveness(new SharedLivenessLinks(Adapters.liveness(config.wire().link()),
                    config.clusterId()));
        }
        final List<RaftNode> nodes = new ArrayList<>();
        try {
            transport.whileLaunching(() -> nodes.forEach(RaftNode::doWork));
            for (int shard = 0; shard < config.shards(); shard++) {
                nodes.add(launch(config, shard, stateMachines.apply(shard), parts));
            }
            transport.whileLaunching(null);
            MemberDirectory.foundWithShards(config.disk().directory(), config.shards());
            return new ShardedNode(List.copyOf(nodes), loops(config, transport, nodes, threads));
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(nodes);
            throw e;
        }
    }

    private static int backlogBytes(final NodeConfig config) {
        return HEADER_BYTES + Math.min(BACKLOG_BYTES_MAX,
                Math.max(BACKLOG_BYTES_MIN, config.wire().windowBytes()));
    }

    private static void checkDirectory(final NodeConfig config) {
        if (config.shards() == 1) {
            throw new ConfigException("shards = 1 means a single Raft group; launch it with"
                    + " RaftNode, or set shards to 2 or more");
        }
        MemberDirectory.requireShards(config.disk().directory(), config.shards());
        if (config.disk().directory() != null && config.disk().durability() != Durability.MEMORY) {
            MemberDirectory.requireAllShards(config.disk().directory(), config.shards());
        }
    }

    private static RaftNode launch(final NodeConfig config, final int shard,
            final StateMachine stateMachine, final NodeParts parts) {
        final String group = "shard " + shard + " of cluster " + config.clusterId();
        final Placement placement = stateMachine.ability(Placement.class);
        if (placement != null) {
            placement.assign(new Shard(shard, config.shards()));
        }
        return RaftNode.launch(ShardConfig.of(config, shard), stateMachine, parts.group(group),
                failure -> System.getLogger(ShardedNode.class.getName()).log(Level.ERROR,
                        "member " + config.memberId() + " of " + group + " has stopped", failure));
    }

    private static List<ShardLoop> loops(final NodeConfig config, final SharedTransport transport,
            final List<RaftNode> nodes, final int threads) {
        final int count = Math.max(1, Math.min(nodes.size(), threads));
        final IdleLoops idleLoops = new IdleLoops(transport);
        final List<ShardLoop> loops = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final List<ShardLoop.Group> own = new ArrayList<>();
            for (int shard = i; shard < nodes.size(); shard += count) {
                own.add(group(config, transport, nodes.get(shard), shard));
            }
            loops.add(new ShardLoop("quorate-" + config.clusterId() + "-" + config.memberId()
                    + "-shards-" + i, transport, own, config, idleLoops));
        }
        return List.copyOf(loops);
    }

    private static ShardLoop.Group group(final NodeConfig config, final SharedTransport transport,
            final RaftNode node, final int shard) {
        final long groupId = ShardMap.groupId(config.clusterId(), shard, config.shards());
        LongConsumer upkeep = new DroppedFrameLogger("member " + config.memberId() + " of shard "
                + shard
                + " of cluster " + config.clusterId(), transport.droppedOf(groupId))::onTime;
        if (config.roles().priorities().isEmpty()) {
            upkeep = upkeep.andThen(new ShardLeaderBalancer(node, shard,
                    config.timing().leading().preferenceHoldNs())::onTime);
        }
        return new ShardLoop.Group(groupId, node, transport.inputOf(groupId), upkeep);
    }

    /**
     * Returns the running node of each shard, in shard order. Call neither {@code doWork} nor
     * {@code close} on these nodes.
     */
    public List<RaftNode> shards() {
        return nodes;
    }

    /** Founds the cluster of each shard, as {@link RaftNode#found} does. */
    public CompletableFuture<Void> found() {
        return CompletableFuture.allOf(
                nodes.stream().map(RaftNode::found).toArray(CompletableFuture<?>[]::new));
    }

    /** How many shards this member leads. */
    public int led() {
        int led = 0;
        for (final RaftNode node : nodes) {
            led += node.role() == Role.LEADER ? 1 : 0;
        }
        return led;
    }

    /** The health of the shard with the worst health, as this member knows it. */
    public ClusterHealth health() {
        ClusterHealth worst = ClusterHealth.GREEN;
        for (final RaftNode node : nodes) {
            final ClusterHealth health = node.clusterHealth();
            worst = health.compareTo(worst) > 0 ? health : worst;
        }
        return worst;
    }

    /** Whether each shard {@linkplain RaftNode#isReady is ready}. */
    public boolean isReady() {
        return nodes.stream().allMatch(RaftNode::isReady);
    }

    /** Whether the group of any shard is still running. */
    public boolean isRunning() {
        return nodes.stream().anyMatch(RaftNode::isRunning);
    }

    /**
     * Returns the failure of the first shard that has one; null while all run, or after a clean
     * stop.
     */
    public Throwable failure() {
        return nodes.stream().map(RaftNode::failure).filter(reason -> reason != null).findFirst()
                .orElse(null);
    }

    /**
     * Transfers leadership of the shards led here, then closes their groups. Idempotent. On a
     * shard's thread it returns without waiting, because two such threads could wait for each
     * other.
     */
    @Override
    public void close() {
        final boolean isOwnThread = nodes.stream().anyMatch(node -> node.thread().isCurrent());
        loops.forEach(isOwnThread ? ShardLoop::beginClose : ShardLoop::close);
    }

    /** Warns that frames for a group were dropped as it was behind, at most every ten seconds. */
    private static final class DroppedFrameLogger {
        private static final long PAUSE_NS = 10_000_000_000L;

        private final String group;
        private final LongSupplier dropped;
        private long reported;
        private long notBeforeNs = System.nanoTime();

        /** @param dropped counts the frames that were dropped so far */
        DroppedFrameLogger(final String group, final LongSupplier dropped) {
            this.group = group;
            this.dropped = dropped;
        }

        /**
         * Logs a warning about newly dropped frames if one is due. Another thread does the logging,
         * so that a slow logger delays no group.
         */
        void onTime(final long nowNs) {
            final long count = dropped.getAsLong() - reported;
            if (count > 0 && nowNs - notBeforeNs >= 0) {
                reported += count;
                notBeforeNs = nowNs + PAUSE_NS;
                final String text = group + " was too far behind to accept " + count + " messages,"
                        + " which will be sent again; check what is keeping its state machine or"
                        + " disk busy";
                ForkJoinPool.commonPool().execute(
                        () -> System.getLogger(ShardedNode.class.getName())
                                .log(Level.WARNING, text));
            }
        }
    }
}
