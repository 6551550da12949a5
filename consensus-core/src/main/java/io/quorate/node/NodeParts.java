package io.quorate.node;

import io.quorate.internal.node.config.Adapters;
import io.quorate.port.LivenessFactory;
import io.quorate.port.StorageFactory;
import io.quorate.port.TransportFactory;
import java.util.concurrent.ThreadFactory;

/**
 * Parts of an application's own that a node uses instead of those that its configuration names.
 * Immutable; each method returns a copy with one part more.
 * <pre>
 *   RaftNode.launch(config, stateMachine, NodeParts.standard().transport(mine).threads(pool));
 * </pre>
 *
 * <p>A member with your own transport, storage or clocks uses only one thread, so a slow call of
 * its state machine also stops its heartbeats. If a second thread may call your transport or
 * storage, let its factory implement {@link io.quorate.port.Lendable}.
 */
public final class NodeParts {
    private static final NodeParts STANDARD =
            new NodeParts(null, null, null, Clocks.system(), Thread::new, null);

    private final TransportFactory transport;            // null: found by its name
    private final StorageFactory storage;                // null: found by its name
    private final LivenessFactory liveness;              // null: found by its name, if any
    private final Clocks clocks;
    private final ThreadFactory threads;
    private final String group;                          // null: "cluster N"

    private NodeParts(final TransportFactory transport, final StorageFactory storage,
            final LivenessFactory liveness, final Clocks clocks, final ThreadFactory threads,
            final String group) {
        this.transport = transport;
        this.storage = storage;
        this.liveness = liveness;
        this.clocks = clocks;
        this.threads = threads;
        this.group = group;
    }

    /**
     * Returns the default parts: the configured adapters, the system clocks, and a new thread for
     * the node.
     */
    public static NodeParts standard() {
        return STANDARD;
    }

    /** Returns a copy that opens the node's transport with {@code factory}. */
    public NodeParts transport(final TransportFactory factory) {
        return new NodeParts(factory, storage, liveness, clocks, threads, group);
    }

    /** Returns a copy that opens the node's storage with {@code factory}. */
    public NodeParts storage(final StorageFactory factory) {
        return new NodeParts(transport, factory, liveness, clocks, threads, group);
    }

    /** Returns a copy that watches the other members' processes with links from {@code factory}. */
    public NodeParts liveness(final LivenessFactory factory) {
        return new NodeParts(transport, storage, factory, clocks, threads, group);
    }

    /** Returns a copy in which the node reads the given clocks. */
    public NodeParts clocks(final Clocks replacement) {
        return new NodeParts(transport, storage, liveness, replacement, threads, group);
    }

    /**
     * Returns a copy that runs the node on a thread from {@code factory}. The node names the
     * thread. Do not interrupt it to end it; call {@link RaftNode#close}.
     */
    public NodeParts threads(final ThreadFactory factory) {
        return new NodeParts(transport, storage, liveness, clocks, factory, group);
    }

    /** Sets the group's name in log messages; the default is like "cluster 1". */
    public NodeParts group(final String name) {
        return new NodeParts(transport, storage, liveness, clocks, threads, name);
    }

    /**
     * Returns the name of the member's group in logs and metrics.
     *
     * @hidden
     */
    public String groupOf(final NodeConfig config) {
        return group != null ? group : "cluster " + config.clusterId();
    }

    /**
     * Returns the given transport, or else the configured one.
     *
     * @hidden
     */
    public TransportFactory transportOf(final NodeConfig config) {
        return Adapters.withTcpPort(
                transport != null ? transport : Adapters.transport(config.wire().transport()));
    }

    /**
     * Returns the given storage, or else the configured one.
     *
     * @hidden
     */
    public StorageFactory storageOf(final NodeConfig config) {
        return storage != null ? storage : Adapters.storage(config.disk().storage());
    }

    /**
     * Returns the factory of the links that watch other processes; null if the node watches none.
     *
     * @hidden
     */
    public LivenessFactory livenessOf(final NodeConfig config) {
        return liveness != null ? liveness
                : config.wire().hasLinks() ? Adapters.liveness(config.wire().link()) : null;
    }

    /**
     * Returns the member's clocks.
     *
     * @hidden
     */
    public Clocks clocks() {
        return clocks;
    }

    /**
     * Returns what creates the member's thread.
     *
     * @hidden
     */
    public ThreadFactory threads() {
        return threads;
    }
}
