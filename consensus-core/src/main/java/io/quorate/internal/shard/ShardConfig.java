package io.quorate.internal.shard;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.config.HeldEntry;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.ClientConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.Roles;
import io.quorate.node.Threading;
import io.quorate.port.StorageFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.session.SessionLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Derives the configuration of one shard's group from that of the whole node. */
public final class ShardConfig {
    private static final int CLUSTER_BITS = 42;
    private static final int SHARD_BITS = 10;

    /** Leadership of a returned member's shards comes back to it one shard after the other. */
    private static final long RETURN_STEP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SEGMENT_BYTES_MIN = 4 << 20;
    private static final long BREAKER_BYTES_MIN = 4 << 20;
    private static final int UNCOMMITTED_MIN = 16_384;

    private ShardConfig() {
    }

    /**
     * The configuration of a shard's group. It has a directory and a group id of its own, and a
     * share of the node's memory limits. It runs in its caller's loop.
     *
     * <p>Unless the file sets priorities, shard <i>s</i> prefers the <i>s</i>-th voter as leader,
     * counted round, so leaders are spread evenly. {@link ShardLeaderBalancer} follows later
     * changes.
     *
     * @return {@code node} itself if it has one shard
     */
    public static NodeConfig of(final NodeConfig node, final int shard) {
        final int shards = node.shards();
        if (shards == 1) {
            return node;
        }
        final List<Integer> voters = voters(node);
        final NodeConfig.Timing timing = node.timing();
        final NodeConfig.Leading leading = timing.leading();
        return new NodeConfig(groupId(node.clusterId(), shard, shards), node.memberId(),
                node.members(), roles(node.roles(), voters, shard),
                new NodeConfig.Timing(timing.heartbeatNs(), timing.electionTimeoutNsMin(),
                        timing.electionTimeoutNsMax(), timing.promiseNs(),
                        new NodeConfig.Leading(leading.leasePercent(), leading.stalenessNs(),
                                leading.preferenceHoldNs()
                                        + shard / voters.size() * RETURN_STEP_NS,
                                leading.isClockTrusted()),
                        timing.detection()),
                disk(node, shard), withoutLinks(node.wire()),
                limits(node.limits(), shard, shards),
                node.snapshots(), node.health(), Threading.INLINE, node.idle(),
                node.seed() + shard, 1, node.keyring());
    }

    /** Returns a builder for the client of one shard. The caller must add the members. */
    public static ClientBuilder client(final ClientConfig cluster, final int shard) {
        final ClientBuilder builder = QuorateClient
                .builder(groupId(cluster.clusterId(), shard, cluster.shards()))
                .transport(cluster.transport(), new SingleGroupClientTransport(cluster.clusterId()))
                .security(cluster.keyring());
        cluster.options().forEach(builder::option);
        return builder;
    }

    private static List<Integer> voters(final NodeConfig node) {
        return node.members().stream().map(Peer::id)
                .filter(id -> !node.roles().observers().contains(id)
                        && !(node.roles().isJoining() && id == node.memberId()))
                .sorted().toList();
    }

    private static Roles roles(final Roles roles, final List<Integer> voters, final int shard) {
        if (!roles.priorities().isEmpty() || voters.isEmpty()) {
            return roles;
        }
        return new Roles(roles.observers(),
                Map.of(ShardLeaderBalancer.preferred(voters, shard), ShardLeaderBalancer.PREFERRED),
                roles.isJoining());
    }

    private static NodeConfig.Disk disk(final NodeConfig node, final int shard) {
        final NodeConfig.Disk disk = node.disk();
        final int share = disk.segmentBytes() / Integer.highestOneBit(node.shards());
        final int least = Math.max(SEGMENT_BYTES_MIN, StorageFactory.segmentBytesFor(
                Math.max(node.limits().maxCommandLength(), Configuration.LENGTH_MAX)));
        return new NodeConfig.Disk(disk.storage(), directory(disk.directory(), shard),
                disk.durability(), disk.isBootstrap(),
                Math.min(disk.segmentBytes(), Math.max(share, least)),
                disk.probeNs() * node.shards(), disk.isRepaired());
    }

    private static Path directory(final Path ofNode, final int shard) {
        return ofNode == null ? null : MemberDirectory.ofShard(ofNode, shard);
    }

    /**
     * Returns a copy of {@code wire} without liveness links, as groups share the links of their
     * node.
     */
    private static NodeConfig.Wire withoutLinks(final NodeConfig.Wire wire) {
        return new NodeConfig.Wire(wire.transport(), wire.options(), wire.windowMessages(),
                wire.windowBytes(), NodeConfig.Wire.NO_LINK, wire.isLinkUnshared());
    }

    private static NodeConfig.Limits limits(final NodeConfig.Limits limits, final int shard,
            final int shards) {
        final AdmissionLimits all = limits.admission();
        final int uncommitted = Math.min(limits.maxUncommitted(),
                Math.max(limits.maxUncommitted() / shards, UNCOMMITTED_MIN));
        return new NodeConfig.Limits(uncommitted, limits.maxCommandLength(),
                limits.maxReplyLength(), sessions(limits.sessions(), shards), limits.isForwarding(),
                new AdmissionLimits(share(all.inFlightBytes(), shards),
                        share(all.uncommittedBytes(), shards), share(all.backlogBytes(), shards),
                        share(all.totalBytes(), shards), all.heapPercent()),
                HeldEntry.ofShard(limits.held(), shard), limits.oldMaxReply(),
                Math.max(1, limits.maxStateBytes() / shards));
    }

    private static SessionLimits sessions(final SessionLimits all, final int shards) {
        return new SessionLimits(all.maxSessions(), all.window(), all.timeoutMs(),
                (int) share(all.replyBytes(), shards), all.lockTimeoutMsMax());
    }

    /**
     * Divides a limit in bytes among the shards. A share is at least a fixed minimum, but never
     * more than the whole limit. So 0, which means off, stays 0.
     */
    private static long share(final long bytes, final int shards) {
        return Math.min(bytes, Math.max(bytes / shards, BREAKER_BYTES_MIN));
    }

    /** Returns the id of a shard's Raft group; {@code ShardMap.groupId} shows its layout. */
    public static long groupId(final long clusterId, final int shard, final int shards) {
        if (shards == 1) {
            return clusterId;
        }
        if (clusterId >>> CLUSTER_BITS != 0) {
            throw new ConfigException("cluster.id = " + clusterId + " is too large for a cluster"
                    + " with shards; choose one below " + (1L << CLUSTER_BITS));
        }
        return ((long) shards - 1 << SHARD_BITS | shard) << CLUSTER_BITS | clusterId;
    }
}
