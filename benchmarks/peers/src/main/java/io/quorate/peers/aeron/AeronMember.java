package io.quorate.peers.aeron;

import io.aeron.Aeron;
import io.aeron.AeronVersion;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.Header;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.NodeStatus;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerNode;
import io.quorate.peers.adapter.PeerSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * One member of Aeron Cluster, across its restarts: archive, consensus module and service, on a
 * media driver that all members may share.
 */
final class AeronMember implements PeerNode {
    static final int SEGMENT_BYTES = 64 << 20;
    /** For each member; the first takes commands. */
    static final int PORTS = 5;

    private static final int FILE_IO_BYTES = 1 << 20;
    private static final int FRAGMENTS = 500;            // in a cycle; 50 unless set
    private static final long NAP_NS = 50_000;
    private static final long LONG_NAP_NS = 1_000_000;
    private static final ErrorHandler LEFT_TO_THE_CLIENT = error -> {};

    private final PeerSetup config;
    private final AeronThreadingLayout layout;
    private final int node;
    private final MediaDriver driver;
    private final boolean sharesDriver;
    private final String termLength;
    private final String driverDirectory;
    private final CountersReader counters;
    private final List<String> endpoints;
    private final AtomicCounter errors;
    private final Path directory;
    private final NodeStatus state;
    private final SharedAgentThread cycle;                       // null: each agent has a thread
    private Archive archive;
    private ConsensusModule module;
    private ClusteredServiceContainer container;

    /**
     * A member that has not lived yet.
     *
     * @param endpoints of all members
     * @param state     what its service tells others
     * @param cycle     runs driver, archive and consensus module on one thread; else null
     */
    AeronMember(final PeerSetup config, final AeronThreadingLayout layout, final int node,
            final MediaDriver driver, final List<String> endpoints, final NodeStatus state,
            final SharedAgentThread cycle, final boolean sharesDriver) {
        this.sharesDriver = sharesDriver;
        this.state = state;
        this.cycle = cycle;
        this.config = config;
        this.layout = layout;
        this.node = node;
        driverDirectory = driver.aeronDirectoryName();
        counters = driver.context().countersManager();
        errors = new AtomicCounter(driver.context().countersValuesBuffer(),
                SystemCounterDescriptor.ERRORS.id());
        this.endpoints = endpoints;
        this.driver = driver;
        termLength = AeronSettings.termLength(config, layout);
        directory = config.directory(node);
    }

    private String endpoint(final int member, final int which) {
        return endpoints.get(member * PORTS + which);
    }

    private String replicationChannel() {
        return "aeron:udp?endpoint=" + endpoint(node, 0).replaceFirst("\\d+$", "0");
    }

    private String members() {
        return IntStream.range(0, PeerCluster.NODES).mapToObj(member -> member + ","
                + String.join(",", endpoints.subList(member * PORTS, (member + 1) * PORTS)))
                .collect(Collectors.joining("|"));
    }

    /** Starts the member on its stored data, once the driver has dropped its previous run. */
    @Override
    public void start() {
        final int type = ConsensusModule.Configuration.CONSENSUS_MODULE_STATE_TYPE_ID;
        ConditionWaiter.await("member " + node + "'s previous instance to stop",
                () -> ClusterCounters.find(counters, type, node) == CountersReader.NULL_COUNTER_ID);
        state.reset();
        if (cycle == null) {
            archive = Archive.launch(archive());
            module = ConsensusModule.launch(module());
            container = ClusteredServiceContainer.launch(container());
        } else {
            startOnOneThread();
        }
    }

    /**
     * Starts the archive, the service and the consensus module, and hands archive and module to the
     * driver's thread. The module is started on the calling thread, as its start blocks until the
     * service is up.
     */
    private void startOnOneThread() {
        archive = Archive.launch(archive().threadingMode(ArchiveThreadingMode.INVOKER)
                .aeron(aeron()).errorCounter(errors).idleStrategySupplier(() -> cycle));
        cycle.add(archive.invoker());
        container = ClusteredServiceContainer.launch(container());
        module = ConsensusModule.launch(module().useAgentInvoker(true)
                .aeron(aeron()).errorCounter(errors).idleStrategySupplier(() -> cycle)
                .archiveContext(archiveClient(21).agentInvoker(cycle.invoker())
                        .idleStrategy(cycle)));
        cycle.add(module.conductorAgentInvoker());
    }

    /** Connects an Aeron client that runs the media driver while it waits for a response. */
    private Aeron aeron() {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driverDirectory)
                .errorHandler(LEFT_TO_THE_CLIENT)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .useConductorAgentInvoker(true).driverAgentInvoker(cycle.invoker())
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .clientLock(NoOpLock.INSTANCE));
    }

    private Archive.Context archive() {
        return new Archive.Context()
                .aeronDirectoryName(driverDirectory)
                .archiveDir(directory.resolve("archive").toFile())
                .controlChannel("aeron:udp?endpoint=" + endpoint(node, 4))
                .controlStreamId(stream(11))
                .localControlChannel("aeron:ipc?term-length=64k")
                .localControlStreamId(stream(11))
                .replicationChannel(replicationChannel())
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(layout::newIdleStrategy)
                .segmentFileLength(SEGMENT_BYTES)
                .fileIoMaxLength(FILE_IO_BYTES)
                .lowStorageSpaceThreshold(SEGMENT_BYTES)
                .fileSyncLevel(syncLevel())
                .catalogFileSyncLevel(syncLevel())
                .errorHandler(LEFT_TO_THE_CLIENT);
    }

    private int syncLevel() {
        return config.isSynced() ? 1 : 0;
    }

    private AeronArchive.Context archiveClient(final int responses) {
        return new AeronArchive.Context()
                .aeronDirectoryName(driverDirectory)
                .controlRequestChannel("aeron:ipc?term-length=64k")
                .controlRequestStreamId(stream(11))
                .controlResponseChannel("aeron:ipc?term-length=64k")
                .controlResponseStreamId(stream(responses));
    }

    private ConsensusModule.Context module() {
        return new ConsensusModule.Context()
                .aeronDirectoryName(driverDirectory)
                .clusterDir(directory.resolve("cluster").toFile())
                .archiveContext(archiveClient(21))
                .clusterId(node)                    // tells the members' counters apart
                .clusterMemberId(node)
                .clusterMembers(members())
                .ingressChannel("aeron:udp?" + termLength).logChannel("aeron:udp?" + termLength)
                .ingressFragmentLimit(FRAGMENTS).logFragmentLimit(FRAGMENTS)
                .replicationChannel(replicationChannel())
                .replayChannel("aeron:ipc").replayStreamId(stream(103))
                .serviceStreamId(stream(104)).consensusModuleStreamId(stream(105))
                .snapshotStreamId(stream(107))
                .fileSyncLevel(syncLevel())
                .idleStrategySupplier(layout::newIdleStrategy)
                .errorHandler(LEFT_TO_THE_CLIENT);
    }

    private ClusteredServiceContainer.Context container() {
        final RoleAwareIdleStrategy idle = new RoleAwareIdleStrategy(
                cycle == null ? NAP_NS : LONG_NAP_NS);
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(driverDirectory)
                .clusterDir(directory.resolve("cluster").toFile())
                .archiveContext(archiveClient(22))
                .clusterId(node)
                .clusteredService(new EchoService(idle, state))
                .replayChannel("aeron:ipc").replayStreamId(stream(103))
                .serviceStreamId(stream(104)).consensusModuleStreamId(stream(105))
                .snapshotStreamId(stream(107))
                .logFragmentLimit(FRAGMENTS)
                .idleStrategySupplier(() -> layout == AeronThreadingLayout.BACKOFF
                        ? layout.newIdleStrategy() : idle)
                .errorHandler(LEFT_TO_THE_CLIENT);
    }

    /**
     * Members on one driver need streams of their own. The others must not have them: a member that
     * has missed a term asks the leader's archive for it on the stream that its own archive has.
     */
    private int stream(final int usual) {
        return sharesDriver ? 1_000 * (node + 1) + usual : usual;
    }

    @Override
    public boolean isAlive() {
        return module != null;
    }

    @Override
    public boolean isLeader() {
        return module != null && Cluster.Role.get(module.context().clusterNodeRoleCounter())
                == Cluster.Role.LEADER;
    }

    @Override
    public long applied() {
        return state.applied();
    }

    @Override
    public String describeSettings() {
        return "version = " + new AeronVersion() + "\n\n" + module.context() + "\n\n"
                + container.context() + "\n\n" + archive.context() + "\n\n" + driver.context();
    }

    /** Stops only the service's thread. */
    void endService() {
        CloseHelper.quietClose(container);
    }

    @Override
    public void kill() {
        CloseHelper.quietCloseAll(module, container, archive);
        module = null;
    }

    /** A service that counts commands, and answers each with its number. */
    private static final class EchoService implements ClusteredService {
        private final RoleAwareIdleStrategy idle;
        private final NodeStatus state;
        private Cluster cluster;

        /** A service that counts in {@code state}, those replayed from the log included. */
        EchoService(final RoleAwareIdleStrategy idle, final NodeStatus state) {
            this.idle = idle;
            this.state = state;
        }

        @Override
        public void onStart(final Cluster cluster, final Image snapshot) {
            this.cluster = cluster;
            onRoleChange(cluster.role());
        }

        @Override
        public void onSessionMessage(final ClientSession session, final long timestamp,
                final DirectBuffer buffer, final int offset, final int length,
                final Header header) {
            state.applied(state.applied() + 1);
            long result;
            do {
                result = session.offer(buffer, offset, Long.BYTES);
                if (result < 0) {
                    cluster.idleStrategy().idle();
                }
            } while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION);
        }

        @Override
        public void onRoleChange(final Cluster.Role role) {
            idle.onRole(role);
            state.leads(role == Cluster.Role.LEADER);
        }

        @Override
        public void onNewLeadershipTermEvent(final long term, final long position,
                final long timestamp, final long termBasePosition, final int leader,
                final int logSession, final TimeUnit unit, final int appVersion) {
            state.term(term);
        }

        @Override
        public void onSessionOpen(final ClientSession session, final long timestamp) {
            // nothing is kept for a session
        }

        @Override
        public void onSessionClose(final ClientSession session, final long timestamp,
                final CloseReason reason) {
            // nothing is kept for a session
        }

        @Override
        public void onTimerEvent(final long correlationId, final long timestamp) {
            // no timers
        }

        @Override
        public void onTakeSnapshot(final ExclusivePublication snapshot) {
            // nobody asks for one
        }

        @Override
        public void onTerminate(final Cluster cluster) {
            // closed by its peer
        }
    }
}
