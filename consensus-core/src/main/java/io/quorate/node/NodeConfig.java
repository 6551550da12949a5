package io.quorate.node;

import io.quorate.Idle;
import io.quorate.detector.Detection;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.internal.node.config.Units;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.Durability;
import io.quorate.port.StorageFactory;
import io.quorate.port.TransportFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.security.Keyring;
import io.quorate.session.SessionLimits;
import io.quorate.wire.EntryFrame;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a node. Create it by {@link #builder} or read it from a file by
 * {@link #load}; both refuse contradictions. docs/reference/settings.md lists every key with its
 * unit, range and default.
 *
 * @param clusterId the same for all members, different between clusters
 * @param memberId  which of the members this node is
 * @param members   all members, this one included; a single one is a standalone node
 * @param roles     the roles of the members when the cluster begins, and whether this one joins
 *                  later
 * @param timing    heartbeats and election timeouts
 * @param disk      storage and durability
 * @param wire      the transport
 * @param limits    lengths, sessions and circuit breakers
 * @param snapshots when snapshots are taken and the log is shortened
 * @param health    when the node counts as unhealthy
 * @param threading whose thread the node runs on
 * @param idle      what its own thread does while there is no work
 * @param seed      of all random numbers
 * @param shards    Raft groups that the keys are spread over; 1 but for {@code ShardedNode}
 * @param keyring   its own key and the keys that it trusts
 */
public record NodeConfig(long clusterId, int memberId, List<Peer> members, Roles roles,
        Timing timing, Disk disk, Wire wire, Limits limits, SnapshotPolicy snapshots,
        HealthLimits health, Threading threading, Idle idle, long seed, int shards,
        Keyring keyring) implements Connectable {

    /**
     * How a leader serves reads and keeps leadership.
     *
     * @param leasePercent     the leader's lease as a percentage of the promise, 1 to 99
     * @param stalenessNs      see {@link IngressConfig}
     * @param preferenceHoldNs how long a preferred member must keep up before it is made leader
     * @param isClockTrusted   whether to hold leases on a host that may be a virtual machine
     */
    public record Leading(int leasePercent, long stalenessNs, long preferenceHoldNs,
            boolean isClockTrusted) {
    }

    /** Heartbeats and election timeouts, in nanoseconds; see docs/reference/settings.md. */
    public record Timing(long heartbeatNs, long electionTimeoutNsMin, long electionTimeoutNsMax,
            long promiseNs, Leading leading, Detection detection) {
        /** Checks that heartbeats are more frequent than election timeouts. */
        public Timing {
            if (heartbeatNs >= electionTimeoutNsMin) {
                throw new ConfigException("heartbeat = " + Units.duration(heartbeatNs)
                        + " must be shorter than election-timeout = "
                        + new Settings.Range(electionTimeoutNsMin, electionTimeoutNsMax)
                        + "; a tenth of the shortest election timeout is a good value");
            }
        }
    }

    /**
     * Storage and durability; see {@link StorageFactory.Settings}. {@code probeNs} is the interval
     * of the disk probe; 0 turns it off. With {@code isRepaired} the other members restore a
     * damaged log or snapshot.
     */
    public record Disk(String storage, Path directory, Durability durability, boolean isBootstrap,
            int segmentBytes, long probeNs, boolean isRepaired) {
        static final String MEMORY = "memory";

        /**
         * Checks that storage in memory promises no durability, and that storage on disk has a
         * directory.
         */
        public Disk {
            if (storage.equals(MEMORY) && durability != Durability.MEMORY) {
                throw new ConfigException("durability = " + durability.label() + " is not possible"
                        + " with storage = memory; set durability = memory, or choose another"
                        + " storage");
            }
            if (!storage.equals(MEMORY) && directory == null) {
                throw new ConfigException("directory is missing; set it to where this member stores"
                        + " its files, such as directory = /var/lib/quorate/1");
            }
        }

        /** Whether the directory contains a member's files; if not, a new member begins there. */
        public boolean holdsMember() {
            return directory != null && MemberDirectory.holdsMember(directory);
        }
    }

    /**
     * The transport. {@code options} are the keys under {@code transport.}, {@code link} names what
     * tells that a peer's process is gone. With {@code isLinkUnshared} others notice the end of
     * this process before its memory is freed, if JVM and host allow it.
     */
    public record Wire(String transport, Map<String, String> options, int windowMessages,
            int windowBytes, String link, boolean isLinkUnshared) {
        /** The value of {@link #link} if members do not watch each other's processes. */
        public static final String NO_LINK = "none";

        /** Copies the options. */
        public Wire {
            options = Map.copyOf(options);
        }

        /** Whether members watch each other's processes. */
        public boolean hasLinks() {
            return !link.equals(NO_LINK);
        }
    }

    /**
     * Limits for requests; lengths are bytes. With {@code isForwarding} a member that does not lead
     * forwards writes to its leader. Entries that are {@code held} are not executed until the
     * cluster has agreed to skip them. {@code oldMaxReply} is the longest reply to a command until
     * the cluster is upgraded. {@code maxStateBytes} limits a
     * {@link io.quorate.port.GrowingStateMachine}.
     */
    public record Limits(int maxUncommitted, int maxCommandLength, int maxReplyLength,
            SessionLimits sessions, boolean isForwarding, AdmissionLimits admission,
            List<Long> held, int oldMaxReply, long maxStateBytes) {
        /** Checks that the longest command alone trips no circuit breaker. */
        public Limits {
            held = List.copyOf(held);
            for (final Breaker breaker : Breaker.values()) {
                final long bytes = admission.of(breaker);
                require(bytes >= IngressConfig.OVERHEAD + (long) maxCommandLength,
                        Settings.BREAKER + breaker.label() + " = " + Units.size(bytes)
                                + " is too small for even one command of the maximum length; make"
                                + " it larger than max-command = " + Units.size(maxCommandLength)
                                + ", or set 0B to turn it off");
            }
        }
    }

    /** Checks that the members can form a cluster, and that this node is one of them. */
    public NodeConfig {
        members = List.copyOf(members);
        roles.check(members, memberId);
        final List<Integer> ids = members.stream().map(Peer::id).sorted().toList();
        require(ids.contains(memberId), "member.id = " + memberId + " is not one of the members"
                + " listed; add member." + memberId + " = host:port, or choose from " + ids);
        require(disk.segmentBytes / 4 >= limits.maxCommandLength, "segment = "
                + Units.size(disk.segmentBytes) + " must be at least 4 times max-command = "
                + Units.size(limits.maxCommandLength) + "; make it larger, such as segment = "
                + Units.size(StorageFactory.segmentBytesFor(
                        Math.max(limits.maxCommandLength, Configuration.LENGTH_MAX))));
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ConfigException(otherwise);
        }
    }

    /** A builder with every setting at its default. Members, cluster and directory must be set. */
    public static NodeConfigBuilder builder() {
        return new NodeConfigBuilder();
    }

    /**
     * Reads a member's {@code .properties} file, as {@code quorate node} does.
     *
     * @throws ConfigException naming file, line, key and remedy
     */
    public static NodeConfig load(final Path file) {
        return SettingsFile.read(file).load(NodeConfigBuilder::build);
    }

    /**
     * Reads a client's settings from its own file or a member's; see {@link ClusterConfig#load}.
     *
     * @throws ConfigException naming file, line, key and remedy
     */
    public static ClientConfig loadCluster(final Path file) {
        return ClusterConfig.load(file).client();
    }

    /** Returns the settings for a client that uses this member's keys. */
    @Override
    public ClientConfig client() {
        return new ClientConfig(clusterId, members, roles, wire.transport, wire.options, wire.link,
                shards, keyring);
    }

    /**
     * The part of this configuration that the Raft core needs.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public RaftConfig raft() {
        return new RaftConfig(clusterId, memberId, roles.of(members, memberId), timing.heartbeatNs,
                timing.electionTimeoutNsMin, timing.electionTimeoutNsMax, timing.promiseNs,
                wire.windowMessages, wire.windowBytes, limits.maxUncommitted, seed,
                timing.leading.leasePercent, timing.leading.preferenceHoldNs, timing.detection,
                !disk.isBootstrap && !disk.storage.equals(Disk.MEMORY));
    }

    /** The limits for requests. */
    public IngressConfig ingress() {
        return new IngressConfig(limits.maxCommandLength, limits.maxReplyLength,
                IngressConfig.ringBytesFor(limits.maxCommandLength), limits.sessions,
                timing.leading.stalenessNs, limits.isForwarding, limits.admission, limits.held,
                limits.oldMaxReply);
    }

    /** Whether a disk probe is used: there is a disk, and a limit for its response time. */
    public boolean isDiskAsked() {
        return disk.durability != Durability.MEMORY && disk.probeNs > 0 && health.diskNs() > 0;
    }

    /**
     * Returns the settings for the member's storage.
     *
     * @hidden
     */
    public StorageFactory.Settings storageSettings() {
        final Path directory = disk.directory == null ? null : disk.directory.toAbsolutePath();
        return new StorageFactory.Settings(directory, clusterId, memberId, disk.durability,
                true, disk.segmentBytes, longestPayload());
    }

    private int longestPayload() {
        return Math.max(ingress().entryCapacity(), Configuration.LENGTH_MAX);
    }

    /**
     * Returns the settings for the member's transport.
     *
     * @hidden
     */
    public TransportFactory.Settings transportSettings() {
        return new TransportFactory.Settings(wire.transport, clusterId, memberId, members,
                wire.options, Math.max(EntryFrame.frameLength(longestPayload()),
                        limits.maxReplyLength), keyring);
    }
}
