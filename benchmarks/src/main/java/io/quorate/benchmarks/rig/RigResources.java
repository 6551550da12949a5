package io.quorate.benchmarks.rig;

import io.quorate.Idle;
import io.quorate.benchmarks.cluster.LossyLinks;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.benchmarks.rig.MemberEventLog.LeadersByTerm;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.liveness.TcpLiveness;
import io.quorate.node.Adapters;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.FileProbe;
import io.quorate.node.FreePorts;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeConfig;
import io.quorate.port.DiskProbe;
import io.quorate.port.Durability;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.RaftConfig;
import io.quorate.storage.memory.MemoryVoteStore;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.SessionEntry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * What the members of a rig share: settings, addresses, a directory, a media driver, and the links
 * between them. Opens each member's parts from these.
 */
final class RigResources implements AutoCloseable {
    private static final int SEGMENT_BYTES = 64 << 20;
    /** For members with ballast, so that snapshots soon shorten their logs. */
    private static final int SHORT_SEGMENT_BYTES = 4 << 20;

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
    private final Map<Integer, OneToOneRingBuffer> delayRings = new HashMap<>();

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
        transports = driver == null ? Adapters.transport(config.transport())
                : new AeronTransportFactory(driver);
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
        final Configuration founders = Configuration.of(peers.stream().limit(config.members())
                .map(peer -> Configuration.Member.of(peer.id(), peer.id() <= config.nodes()
                        ? MemberRole.VOTER : MemberRole.OBSERVER, peer.address()))
                .toList());
        return customizer.config(RaftConfig.of(clusterId, member, founders,
                TimeUnit.MILLISECONDS.toNanos(config.heartbeatMs()),
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMinMs()),
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMaxMs()), seed)
                .with(config.detection()));
    }

    IngressConfig ingress() {
        final IngressConfig usual = IngressConfig.of(config.payload(), 0);
        return customizer.ingress(
                config.hasBreakers() ? usual.with(AdmissionLimits.usual()) : usual);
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
                config.ballastBytes() > 0 ? SHORT_SEGMENT_BYTES : SEGMENT_BYTES, longestPayload()));
        if (config.durability() == Durability.MEMORY) {
            inMemory.put(member, storage);
        }
        return storage;
    }

    /** Opens the probe of a member's disk, if the customizer asks for one. */
    DiskProbe probe(final int member, final HealthLimits health, final MemberFaults faults) {
        final long probeNs = customizer.probeNs(health);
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
                EntryFrame.frameLength(longestPayload())));
        final Transport lossy = customizer.hasFaults() ? network.over(member, bare) : bare;
        return config.roundTripMs() == 0 ? lossy
                : new DelayedLink(lossy, config.oneWayNs(),
                        delayRings.computeIfAbsent(member, id -> DelayedLink.newRing()));
    }

    private int longestPayload() {
        return Math.max(config.payload() + SessionEntry.HEAD_LENGTH, 4096);
    }

    /** Opens a member's TCP links to the others. */
    TcpLiveness links(final int member, final int incarnation) {
        return TcpLiveness.open(clusterId, member, incarnation, peers.get(member - 1).address());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver, directory);
    }

    /**
     * Adds latency to a member's transport: each message is delivered half a round trip after it
     * arrived, in the same order. Messages wait in a ring; those that find no room there are lost,
     * as on any network.
     */
    static final class DelayedLink extends ForwardingTransport {
        private static final int RING_BYTES = 64 << 20;
        private static final int FRAME = 1;

        private final long delayNs;
        private final OneToOneRingBuffer underWay;
        private final FrameHandler onArrival = this::onArrival;
        private final ControlledMessageHandler onFrame = this::onFrame;
        private FrameHandler handler;
        private long nowNs;

        /** Drops what {@code ring} still holds for an earlier run of the member. */
        DelayedLink(final Transport bare, final long delayNs, final OneToOneRingBuffer ring) {
            super(bare);
            this.delayNs = delayNs;
            underWay = ring;
            while (ring.size() > 0) {
                ring.read((type, buffer, offset, length) -> {});
            }
        }

        /**
         * Allocates a ring. A member keeps it, as a timed restart must not include the allocation.
         */
        static OneToOneRingBuffer newRing() {
            return new OneToOneRingBuffer(new UnsafeBuffer(
                    ByteBuffer.allocateDirect(RING_BYTES + RingBufferDescriptor.TRAILER_LENGTH)));
        }

        @Override
        public int poll(final FrameHandler to, final int limit) {
            nowNs = System.nanoTime();
            final int arrived = transport.poll(onArrival, limit);
            handler = to;
            return arrived + underWay.controlledRead(onFrame, limit);
        }

        private void onArrival(final DirectBuffer buffer, final int offset, final int length) {
            final int at = underWay.tryClaim(FRAME, Long.BYTES + length);
            if (at < 0) {
                return;
            }
            underWay.buffer().putLong(at, nowNs + delayNs);
            underWay.buffer().putBytes(at + Long.BYTES, buffer, offset, length);
            underWay.commit(at);
        }

        private ControlledMessageHandler.Action onFrame(final int type,
                final MutableDirectBuffer buffer, final int offset, final int length) {
            if (buffer.getLong(offset) - nowNs > 0) {
                return ControlledMessageHandler.Action.ABORT;
            }
            handler.onFrame(buffer, offset + Long.BYTES, length - Long.BYTES);
            return ControlledMessageHandler.Action.CONTINUE;
        }
    }
}
