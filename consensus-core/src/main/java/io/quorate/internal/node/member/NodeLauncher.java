package io.quorate.internal.node.member;

import io.quorate.Idle;
import io.quorate.JvmFlags;
import io.quorate.Quorate;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.node.access.OpenPortCheck;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.config.HeldEntry;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.node.parts.DivergenceFile;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.node.parts.FileProbe;
import io.quorate.internal.node.parts.HeapGauge;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.snapshots.ApplyPipeline.StateMachineCloser;
import io.quorate.internal.node.status.BackgroundLogger;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.os.BareMetalDetector;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.internal.text.LoggingPreloader;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.node.Clocks;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.NodeParts;
import io.quorate.node.Threading;
import io.quorate.port.DiskProbe;
import io.quorate.port.Durability;
import io.quorate.port.Lendable;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.security.Keyring;
import io.quorate.security.TrustedKey;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

/** Opens the transport, storage and other parts that a configuration names, and starts a node. */
public final class NodeLauncher {
    private final NodeConfig config;
    private final NodeParts parts;
    private final BackgroundLogger log;
    private Liveness links = Liveness.NONE;
    private DiskProbe probe = DiskProbe.NONE;
    private ExecutionRecord executions;
    private NodeCounters counters;
    private boolean isLendable;                  // of all parts so far

    private NodeLauncher(final NodeConfig config, final NodeParts parts) {
        this.config = config;
        this.parts = parts;
        log = new BackgroundLogger(NodeLog.NAME, config.memberId(), parts.groupOf(config));
    }

    /** Starts a node. If that fails, it closes the state machine and what it has opened. */
    public static NodeRunner launch(final NodeConfig config, final NodeParts parts,
            final StateMachine stateMachine, final ErrorHandler onFailure) {
        try {
            return Uninterrupted.get(
                    () -> new NodeLauncher(config, parts).open(stateMachine, onFailure));
        } catch (final RuntimeException | Error e) {
            CloseHelper.close(e::addSuppressed, new StateMachineCloser(stateMachine));
            throw e;
        }
    }

    private NodeRunner open(final StateMachine stateMachine, final ErrorHandler onFailure) {
        requireOneGroup();
        final StorageFactory storages = parts.storageOf(config);
        JvmFlags.requireCore(storages.jdkPackages());       // before anything makes a buffer
        OpenPortCheck.require(config.transportSettings());
        MemberDirectory.requireNoLostHistory(config.disk().directory());
        if (keepsTransport()) {
            TransportNameFile.require(config.disk().directory(), config.wire().transport());
        }
        LoggingPreloader.preload();
        final TransportFactory transports = parts.transportOf(config);
        isLendable = parts.clocks().equals(Clocks.system())
                && Lendable.is(storages) && Lendable.is(transports);
        final Transport transport = transports.open(config.transportSettings());
        try {
            requireUsableKeys(transport);
            final Storage storage =
                    new StorageOpener(config, parts.groupOf(config), storages, transport)
                            .open(stateMachine.ability(PersistentStateMachine.class) == null);
            return start(transport, storage, stateMachine, onFailure);
        } catch (final OutOfMemoryError e) {
            transport.close();
            throw new ConfigException("the JVM has too little memory to start this member: "
                    + e.getMessage() + "; raise -XX:MaxDirectMemorySize or -Xmx; see"
                    + " docs/operate/plan.md#memory-for-the-network", e);
        } catch (final RuntimeException | Error e) {
            transport.close();              // opened first, as it leaves no files
            throw e;
        }
    }

    /**
     * Returns whether to record the transport's name in the member's directory. That is done if
     * there are other members and the directory holds storage.
     */
    private boolean keepsTransport() {
        return config.members().size() > 1 && config.disk().holdsMember();
    }

    /** With security on, throws unless the transport encrypts and this member's key is listed. */
    private void requireUsableKeys(final Transport transport) {
        final Keyring keyring = config.keyring();
        if (!keyring.isOn()) {
            return;
        }
        if (!transport.isSealing()) {
            throw Adapters.notSealing(config.wire().transport(), keyring);
        }
        final TrustedKey own = keyring.list().find(keyring.own().publicKey());
        if (own == null || own.memberId() != config.memberId()) {
            throw new ConfigException("security.keys does not list this member's key for member "
                    + config.memberId() + "; correct security.key, or "
                    + (own == null ? "add" : "replace the line of " + own.name() + " with") + " `"
                    + TrustedKey.member(keyring.own().publicKey(), "member" + config.memberId(),
                            config.memberId()) + "`");
        }
    }

    private void requireOneGroup() {
        if (config.shards() != 1) {
            throw new ConfigException("shards = " + config.shards() + " needs several Raft groups;"
                    + " launch them with ShardedNode, or remove the line");
        }
        HeldEntry.requireNoShard(config.limits().held());
        MemberDirectory.requireShards(config.disk().directory(), 1);
    }

    private NodeRunner start(final Transport transport, final Storage storage,
            final StateMachine stateMachine, final ErrorHandler onFailure) {
        try {
            final NodeAgent agent = new NodeAgent(describe(transport, storage, stateMachine));
            agent.loan().standIn().useThread(agent.roleName(), config.raft().heartbeatNs(),
                    isLendable);
            logStart();
            warnOfFailedEntry();
            return run(agent, onFailure);
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(probe, links, executions, counters, storage);
            if (e instanceof IllegalStateException) {
                throw new ConfigException(config.disk().directory() + ": " + e.getMessage(), e);
            }
            throw e;
        }
    }

    /** Opens the remaining parts. */
    private NodeDescription describe(final Transport transport, final Storage storage,
            final StateMachine stateMachine) {
        if (keepsTransport()) {
            TransportNameFile.store(config.disk().directory(), config.wire().transport());
        }
        final Path directory = config.disk().directory();
        final boolean isInMemory = config.disk().durability() == Durability.MEMORY;
        executions = directory == null || isInMemory ? new ExecutionRecord()
                : ExecutionRecord.open(directory, storage.votes(), storage.log().lastIndex());
        counters = NodeCounters.of(directory, isInMemory);
        final LivenessFactory watchers = parts.livenessOf(config);
        if (watchers != null) {
            links = watchers.open(config.transportSettings(),
                    storage.votes().incarnation(), config.wire().isLinkUnshared());
            isLendable &= Lendable.is(watchers);
        }
        if (config.isDiskAsked()) {
            probe = FileProbe.of(config.memberId(), config.disk().directory(),
                    config.disk().probeNs(), config.disk().durability() == Durability.FSYNC);
        }
        final NodeDescription node = new NodeDescription(LeaseClockGuard.raftOf(config),
                config.ingress(), storage, transport, stateMachine, parts.clocks(), counters);
        node.snapshots = config.snapshots();
        node.health = config.health();
        node.probe = probe;
        node.heap = HeapGauge.ofJvm(config.limits().admission().heapPercent());
        node.maxStateBytes = config.limits().maxStateBytes();
        node.peers = StorageOpener.peersOf(config, storage.votes());
        node.links = links;
        node.keyring = config.keyring();
        node.log = log;
        node.securityLog = new BackgroundLogger(NodeLog.SECURITY_NAME, config.memberId(),
                parts.groupOf(config));
        node.isCatchUpWatched = true;
        node.executions = executions;
        if (directory != null && !isInMemory) {
            DivergenceFile.attach(directory, node);
        }
        return node;
    }

    private void logStart() {
        final NodeConfig.Disk disk = config.disk();
        final String directory = disk.directory() == null ? ""
                : "directory " + disk.directory().toAbsolutePath().normalize() + ", ";
        final String members = config.members().stream()
                .map(peer -> peer.id() + (peer.address().isEmpty() ? "" : " at " + peer.address()))
                .collect(Collectors.joining(", "));
        final String clientPort = config.members().stream()
                .filter(peer -> peer.id() == config.memberId())
                .flatMap(self -> TcpSettings.portOf(config.wire().transport(),
                        config.wire().options(), self.address()).stream())
                .map(port -> "; clients connect to TCP " + port).findAny().orElse("");
        log.info("has started: Quorate ", Quorate.version(), "; ", directory, "storage ",
                disk.storage(), ", durability ", disk.durability().label(), "; transport ",
                config.wire().transport(), ", link ", config.wire().link(), "; members ", members,
                clientPort);
    }

    /** Waits for the logger, as the entry may end the JVM again at once. */
    private void warnOfFailedEntry() {
        if (executions.failedIndex() > 0) {
            log.logAndWait(Level.WARNING, "has never got past entry ", executions.failedIndex(),
                    ", because its state machine threw, hung or ended the JVM there; see"
                            + " docs/operate/repair.md#skip-a-command");
        }
    }

    private NodeRunner run(final NodeAgent agent, final ErrorHandler onFailure) {
        final MemberThread member = new MemberThread(config, parts.groupOf(config), agent);
        final NodeRunner runner = new NodeRunner(agent, member, log, reason -> {
            Uninterrupted.run(
                    () -> MemberDirectory.markIfHistoryLost(config.disk().directory(), reason));
            onFailure.onError(reason);
        });
        if (config.threading() != Threading.INLINE) {
            final IdleStrategy idle = config.idle().strategy();
            runner.start(parts.threads(),
                    config.idle() == Idle.BACKOFF ? agent.cycle().idle(idle) : idle);
        }
        return runner;
    }

    /**
     * Turns leases off where no clock can measure them. A hypervisor that pauses, saves or migrates
     * a machine may stop its monotonic clock and its wall clock together. A leader there would go
     * on trusting a lease that has expired, and answer reads with old values.
     */
    static final class LeaseClockGuard {
        private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();  // once for all shards

        private LeaseClockGuard() {
        }

        /** The settings of the Raft core on this host. */
        static RaftConfig raftOf(final NodeConfig config) {
            return raftOf(config, Path.of("/"));
        }

        /**
         * Returns the Raft settings, with leases turned off unless the clock is trusted or the host
         * is bare metal. A member without leases asks for no lease promise, but still gives and
         * keeps promises to others.
         */
        static RaftConfig raftOf(final NodeConfig config, final Path root) {
            if (config.timing().promiseNs() == 0 || config.timing().leading().isClockTrusted()
                    || BareMetalDetector.isProven(root)) {
                return config.raft();
            }
            if (!HAS_WARNED.getAndSet(true)) {
                System.getLogger(NodeLog.NAME).log(Level.WARNING, "member " + config.memberId()
                        + " does not use leases, and answers LEASE reads as LINEARIZABLE: its host"
                        + " may be a virtual machine, whose clocks stop while it is paused or"
                        + " migrated; set lease.trust-clock = true if that never happens, or"
                        + " promise = 0");
            }
            return config.raft().withPromise(0);
        }
    }

    /**
     * The transport that a member of a cluster has used, in a file of its directory. Members with
     * different transports do not hear each other, so a change member by member would end the
     * cluster with the second restart. A member therefore refuses another transport until the file
     * is removed.
     */
    private static final class TransportNameFile {
        private static final String FILE = "transport";

        private TransportNameFile() {
        }

        /**
         * Checks that a member's directory has not been used with another transport.
         *
         * @throws ConfigException naming both transports, and how to change that of a whole cluster
         */
        static void require(final Path directory, final String transport) {
            final String used = read(directory);
            if (!used.isEmpty() && !used.equals(transport)) {
                throw new ConfigException("transport = " + transport + ", but the member in "
                        + directory + " has used transport = " + used
                        + ", and members with different transports cannot communicate; change it"
                        + " back, or change it on all members at once: stop all members, remove the"
                        + " file named \"" + FILE
                        + "\" from each member's directory, and start them again");
            }
        }

        /** Stores the transport. Call it while the member's storage is open. */
        static void store(final Path directory, final String transport) {
            try {
                if (!read(directory).equals(transport)) {
                    Files.writeString(directory.resolve(FILE), transport + "\n");
                }
            } catch (final IOException e) {
                throw failure(directory, e);
            }
        }

        /**
         * Returns the stored transport name; empty if the file is missing or a crash has left it
         * empty.
         */
        private static String read(final Path directory) {
            try {
                return Files.readString(directory.resolve(FILE)).trim();      // trim() removes NULs
            } catch (final NoSuchFileException e) {
                return "";
            } catch (final IOException e) {
                throw failure(directory, e);
            }
        }

        private static ConfigException failure(final Path directory, final IOException reason) {
            return new ConfigException("cannot use " + directory.resolve(FILE) + " ("
                    + FileErrorMessages.describe(reason) + "); "
                    + FileErrorMessages.remedy(reason), reason);
        }
    }
}
