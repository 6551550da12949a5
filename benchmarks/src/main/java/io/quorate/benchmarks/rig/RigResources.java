package io.quorate.benchmarks.rig;

import io.quorate.Idle;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.liveness.TcpLiveness;
import io.quorate.node.Adapters;
import io.quorate.node.FileProbe;
import io.quorate.node.FreePorts;
import io.quorate.node.NodeConfig;
import io.quorate.port.DiskProbe;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.storage.memory.MemoryVoteStore;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.SessionEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Opens storage, transports and links for a rig's members, and owns their directory and the media
 * driver that they share.
 */
final class RigResources implements AutoCloseable {
    private static final int SEGMENT_BYTES = 64 << 20;
    private static final int SHORT_SEGMENT_BYTES = 4 << 20;

    private final RigConfig config;
    private final int segmentBytes;
    private final long clusterId;
    private final TempDataDirectory directory;
    private final StorageFactory storages;
    private final TransportFactory transports;
    private final AeronDriver driver;
    private final List<Peer> peers = new ArrayList<>();
    private final Map<Integer, Storage> inMemory = new HashMap<>();

    /**
     * Resources of a new cluster; its directory is made here and removed by {@link #close}.
     *
     * @param members      how many there are, those who are yet to join included
     * @param hasSnapshots whether the log shall be short, so that snapshots soon shorten it
     * @throws IllegalArgumentException if no directory can be made
     */
    RigResources(final RigConfig config, final long clusterId, final int members,
            final boolean hasSnapshots) {
        this.config = config;
        segmentBytes = hasSnapshots ? SHORT_SEGMENT_BYTES : SEGMENT_BYTES;
        this.clusterId = clusterId;
        storages = Adapters.storage(config.storage());
        directory = TempDataDirectory.in(config.parent(), "cluster");
        driver = driver();
        transports = driver == null ? Adapters.transport(config.transport())
                : new AeronTransportFactory(driver);
        peers.addAll(FreePorts.members(members));
    }

    ClientBuilder client() {
        final ClientBuilder client = QuorateClient.builder(clusterId)
                .transport(config.transport(), transports)
                .link(config.evidence() == CrashDetection.TIMEOUT ? NodeConfig.Wire.NO_LINK
                        : "tcp");
        peers.forEach(peer -> client.member(peer.id(), peer.address()));
        return client;
    }

    private AeronDriver driver() {
        if (!config.transport().startsWith("aeron-")) {
            return null;
        }
        if (config.driver() == DriverThreading.OWN) {
            return AeronDriver.embedded(YieldingIdleStrategy.INSTANCE);
        }
        return config.isInline() ? AeronDriver.invoked() : AeronDriver.embedded(idleStrategy());
    }

    /** Opens a member's storage; storage in memory is kept for its next start. */
    Storage storage(final int member, final boolean isFirst) {
        final Storage kept = inMemory.get(member);
        if (kept != null) {
            return new Storage(kept.log(), ((MemoryVoteStore) kept.votes()).open(),
                    kept.snapshots());
        }
        final Storage storage = storages.open(new StorageFactory.Settings(
                files(member), clusterId, member,
                config.durability(), isFirst, segmentBytes, longestPayload()));
        if (config.durability() == Durability.MEMORY) {
            inMemory.put(member, storage);
        }
        return storage;
    }

    /** Opens the probe of a member's disk, if the customizer asks for one. */
    DiskProbe probe(final int member, final RigCustomizer customizer) {
        if (customizer.probeNs() == 0 || config.durability() == Durability.MEMORY) {
            return DiskProbe.NONE;
        }
        return new FileProbe("quorate-probe-" + member, customizer.probeNs(),
                customizer.disk(member, FileProbe.file(files(member),
                        config.durability() == Durability.FSYNC)));
    }

    private Path files(final int member) {
        return directory.path().resolve("member-" + member);
    }

    /** The first configuration: voters and observers with their addresses. */
    Configuration founders() {
        return Configuration.of(peers.stream().limit(config.members())
                .map(peer -> Configuration.Member.of(peer.id(), peer.id() <= config.nodes()
                        ? MemberRole.VOTER : MemberRole.OBSERVER, peer.address()))
                .toList());
    }

    /** All members, including those that have not joined yet. */
    List<Peer> peers() {
        return peers;
    }

    /** Opens a member's transport. */
    Transport transport(final int member) {
        return transports.open(new TransportFactory.Settings(config.transport(), clusterId, member,
                peers, Map.of(), EntryFrame.frameLength(longestPayload())));
    }

    private int longestPayload() {
        return Math.max(config.payload() + SessionEntry.HEAD_LENGTH, 4096);
    }

    /** Opens a member's TCP links to the others; null if the configuration has none. */
    TcpLiveness links(final int member, final int incarnation) {
        return config.evidence() == CrashDetection.TIMEOUT ? null
                : TcpLiveness.open(clusterId, member,
                        incarnation, peers.get(member - 1).address());
    }

    /** Returns an idle strategy that backs off, as there may be fewer cores than threads. */
    IdleStrategy idleStrategy() {
        return Idle.BACKOFF.strategy();
    }

    @Override
    public void close() {
        if (driver != null) {
            driver.close();
        }
        directory.close();
    }
}
