package io.quorate.benchmarks.rig;

import io.quorate.Idle;
import io.quorate.benchmarks.cluster.LossyLinks;
import io.quorate.benchmarks.network.DelayingTransportFactory;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.benchmarks.rig.MemberEventLog.LeadersByTerm;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.parts.FileProbe;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeConfig;
import io.quorate.port.DiskProbe;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.security.Keyring;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.wire.EntryFrame;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * What the members of a rig share: settings, addresses, a directory, a media driver, and the links
 * between them. Opens each member's parts from these.
 */
final class RigResources implements AutoCloseable {
    final RigConfig config;
    final RigCustomizer customizer;
    final LeadersByTerm leaders = new LeadersByTerm();
    /** The highest index that no member will need again. */
    final AtomicLong purgeable = new AtomicLong();
    /** All members, including those that have not joined yet. */
    final List<Peer> peers;
    final LossyLinks network;

    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final TempDataDirectory directory;
    private final StorageFactory storages;
    private final TransportFactory transports;
    private final AeronDriver driver;                    // null without Aeron
    private final Map<Integer, Storage> inMemory = new HashMap<>();

    /**
     * Resources of a new cluster; its directory is made here and removed by {@link #close}.
     *
     * @throws IllegalArgumentException if no directory can be made
     */
    RigResources(final RigConfig config, final RigCustomizer customizer) {
        this.config = config;
        this.customizer = customizer;
        storages = Adapters.storage(config.storage());
        directory = TempDataDirectory.in(config.parent(), "cluster");
        driver = config.transport().startsWith("aeron-") ? driver() : null;
        transports = DelayingTransportFactory.over(config.network(), config.seed(),
                driver == null ? Adapters.transport(config.transport())
                        : new AeronTransportFactory(driver));
        peers = FreePorts.members(config.members() + config.spares());
        network = new LossyLinks(peers.size());
    }

    private AeronDriver driver() {
        if (config.hasDriverThread()) {
            return AeronDriver.embedded(YieldingIdleStrategy.INSTANCE);
        }
        return config.isInline() ? AeronDriver.invoked()
                : AeronDriver.embedded(Idle.BACKOFF.strategy());
    }

    ClientBuilder client() {
        final ClientBuilder client = QuorateClient.builder(clusterId)
                .transport(config.transport(), transports)
                .link(config.hasLinks() ? "tcp" : NodeConfig.Wire.NO_LINK);
        config.transportOptions().forEach(client::option);
        peers.forEach(peer -> client.member(peer.id(), peer.address()));
        return client;
    }

    /** The configuration of a member's Raft core, which begins with all voters and observers. */
    RaftConfig raftConfig(final int member, final long seed) {
        final Map<Integer, Integer> priorities = config.member().roles().priorities();
        final Configuration founders = Configuration.of(peers.stream().limit(config.members())
                .map(peer -> {
                    final MemberRole role =
                            peer.id() <= config.nodes() ? MemberRole.VOTER : MemberRole.OBSERVER;
                    return new Configuration.Member(peer.id(), 0, role, role,
                            priorities.getOrDefault(peer.id(), Configuration.DEFAULT_PRIORITY),
                            peer.address());
                }).toList());
        final RaftConfig wanted = config.member().raft();
        return customizer.config(RigCustomizer.withSettingsOf(wanted, RaftConfig.of(clusterId,
                member, founders, wanted.heartbeatNs(), wanted.electionTimeoutNsMin(),
                wanted.electionTimeoutNsMax(), seed)));
    }

    IngressConfig ingress() {
        return customizer.ingress(config.member().ingress());
    }

    /** The members' health limits. If any is given, all are as in a node. */
    HealthLimits health() {
        final HealthLimits ofNode = config.member().health();
        return config.isGiven("health.") ? ofNode : customizer.health(ofNode);
    }

    /** Opens a member's storage; storage in memory is kept for its next start. */
    Storage storage(final int member, final boolean isFirst) {
        final Storage kept = inMemory.get(member);
        if (kept != null) {
            return new Storage(kept.log(), ((MemoryVoteStore) kept.votes()).open(),
                    kept.snapshots());
        }
        final Storage storage = storages.open(new StorageFactory.Settings(
                files(member), clusterId, member, config.durability(), isFirst,
                config.member().disk().segmentBytes(), config.entryBytes()));
        if (config.durability() == Durability.MEMORY) {
            inMemory.put(member, storage);
        }
        return storage;
    }

    /** Opens the probe of a member's disk, if the customizer asks for one. */
    DiskProbe probe(final int member, final HealthLimits health, final MemberFaults faults) {
        final long probeNs =
                customizer.probeNs(health.diskNs() == 0 ? 0 : config.member().disk().probeNs());
        return probeNs == 0 || config.durability() == Durability.MEMORY ? DiskProbe.NONE
                : new FileProbe("quorate-probe-" + member, probeNs, faults.stalling(
                        FileProbe.file(files(member), config.durability() == Durability.FSYNC)));
    }

    private Path files(final int member) {
        return directory.path().resolve("member-" + member);
    }

    /** Opens a member's transport, which loses and delays messages only if that was asked for. */
    Transport transport(final int member) {
        final Transport bare = transports.open(new TransportFactory.Settings(config.transport(),
                clusterId, member, peers, config.transportOptions(),
                EntryFrame.frameLength(config.entryBytes()), Keyring.OFF));
        return customizer.hasFaults() ? network.over(member, bare) : bare;
    }

    /** Opens a member's TCP links to the others. */
    TcpLiveness links(final int member, final int incarnation) {
        return TcpLiveness.open(clusterId, member, incarnation, peers.get(member - 1).address());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver, directory);
    }
}
