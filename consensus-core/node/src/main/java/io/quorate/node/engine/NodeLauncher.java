package io.quorate.node.engine;

import io.quorate.Idle;
import io.quorate.JvmFlags;
import io.quorate.Uninterrupted;
import io.quorate.node.ConfigException;
import io.quorate.node.FileProbe;
import io.quorate.node.HeapGauge;
import io.quorate.node.NodeAgent;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.NodeParts;
import io.quorate.node.Threading;
import io.quorate.node.config.HoldEntriesSettingCodec;
import io.quorate.node.config.LostHistoryMarker;
import io.quorate.node.config.SecuritySettings;
import io.quorate.node.config.ShardCountFile;
import io.quorate.node.status.NodeEventLogger;
import io.quorate.node.status.SecurityLog;
import io.quorate.node.status.StartAndCloseLogger;
import io.quorate.port.Durability;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import java.lang.System.Logger.Level;
import java.util.function.BiConsumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

/** Opens the transport, storage and other parts that a configuration names, and starts a node. */
public final class NodeLauncher {
    /** A node that has started. */
    public record Launched(NodeAgent agent, NodeCounters counters, NodeRunner runner,
            StartAndCloseLogger events) {
    }

    private final NodeConfig config;
    private final NodeParts parts;
    private Liveness links = Liveness.NONE;
    private NodeCounters counters;

    public NodeLauncher(final NodeConfig config, final NodeParts parts) {
        this.config = config;
        this.parts = parts;
    }

    /** Starts the node. If that fails, it closes what it has opened. */
    public Launched launch(final StateMachine stateMachine, final ErrorHandler onFailure) {
        requireOneGroup();
        LostHistoryMarker.requireNone(config.disk().directory());
        if (keepsTransport()) {
            TransportNameFile.require(config.disk().directory(), config.wire().transport());
        }
        final StorageFactory storages = parts.storageOf(config);
        JvmFlags.requireCore(storages.jdkPackages());
        final TransportFactory transports = parts.transportOf(config);
        final Transport transport = transports.open(config.transportSettings());
        try {
            SecuritySettings.requireUsable(config, transport);
            return start(transport, storages.open(config.storageSettings()), stateMachine,
                    onFailure);
        } catch (final OutOfMemoryError e) {
            transport.close();
            throw new ConfigException("the JVM has too little memory to start this member: "
                    + e.getMessage() + "; raise -XX:MaxDirectMemorySize or -Xmx, as"
                    + " docs/OPERATIONS.md tells below \"Memory for the network\"", e);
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

    private void requireOneGroup() {
        if (config.shards() != 1) {
            throw new ConfigException("shards = " + config.shards() + " asks for as many groups;"
                    + " launch them by ShardedNode, or remove the line");
        }
        HoldEntriesSettingCodec.requireWithoutShard(config.limits().held());
        ShardCountFile.require(config.disk().directory(), 1);
    }

    private Launched start(final Transport transport, final Storage storage,
            final StateMachine stateMachine, final ErrorHandler onFailure) {
        try {
            final NodeAgent agent = createAgent(transport, storage, stateMachine);
            final String group = parts.groupOf(config);
            final NodeEventLogger events = new NodeEventLogger(group, config.raft(), agent.raft(),
                    links, counters::get, agent::membership, agent::explain);
            agent.reportTo(events::log);
            secure(agent, transport);
            final StartAndCloseLogger started = new StartAndCloseLogger(group, config);
            return new Launched(agent, counters, run(agent, events, onFailure), started);
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(links, counters, storage);
            if (e instanceof IllegalStateException) {
                throw new ConfigException(config.disk().directory() + ": " + e.getMessage(), e);
            }
            throw e;
        }
    }

    private NodeAgent createAgent(final Transport transport, final Storage storage,
            final StateMachine stateMachine) {
        if (keepsTransport()) {
            TransportNameFile.store(config.disk().directory(), config.wire().transport());
        }
        counters = NodeCounters.of(config.disk().directory(),
                config.disk().durability() == Durability.MEMORY);
        final NodeAgent agent = new NodeAgent(LeaseClockGuard.raftOf(config), config.ingress(),
                config.snapshots(), storage, transport, stateMachine, parts.clocks(), counters);
        agent.watchHealth(config.health());
        agent.watchHeap(HeapGauge.ofJvm(config.limits().admission().heapPercent()));
        agent.limitState(config.limits().maxStateBytes());
        agent.connectAlsoTo(config.members());
        final LivenessFactory watchers = parts.livenessOf(config);
        if (watchers != null) {
            links = watchers.open(config.transportSettings(),
                    storage.votes().incarnation(), config.wire().isLinkUnshared());
            agent.watchProcesses(links);
        }
        if (config.isDiskAsked()) {
            agent.watchDisk(FileProbe.of(config.memberId(), config.disk().directory(),
                    config.disk().probeNs(),
                    config.disk().durability() == Durability.FSYNC));
        }
        return agent;
    }

    private void secure(final NodeAgent agent, final Transport transport) {
        final BiConsumer<Level, String> log =
                SecurityLog.of(config.memberId(), parts.groupOf(config));
        SecurityLog.warnIfOpen(config, log);
        if (config.keyring().isOn()) {
            agent.secure(new MemberSecurity(config.keyring(), config.memberId(), agent.raft(),
                    transport, counters.values(), parts.clocks().monotonic(), log));
        } else if (config.keyring().hasUnusedKeys()) {
            config.keyring().warnOfUnusedKeys(text -> log.accept(Level.WARNING, text));
            counters.values().set(NodeCounter.KEYS_UNUSED, 1);
            agent.reportUnusedKeys();
        }
    }

    private NodeRunner run(final NodeAgent agent, final NodeEventLogger events,
            final ErrorHandler onFailure) {
        final MemberThread member = new MemberThread(config, parts.groupOf(config), agent);
        final NodeRunner runner = new NodeRunner(agent, member, events, reason -> {
            Uninterrupted.run(() -> LostHistoryMarker.onFailure(config.disk().directory(), reason));
            onFailure.onError(reason);
        });
        if (config.threading() != Threading.INLINE) {
            final IdleStrategy idle = config.idle().strategy();
            runner.start(parts.threads(), config.idle() == Idle.BACKOFF ? agent.idle(idle) : idle);
        }
        return runner;
    }

    /** Closes the state machine of a failed launch; adds any exception to {@code failure}. */
    public static void closeAfterFailure(final StateMachine stateMachine, final Throwable failure) {
        try {
            new StateMachineCloser(stateMachine).close();
        } catch (final IllegalStateException e) {
            failure.addSuppressed(e);
        }
    }
}
