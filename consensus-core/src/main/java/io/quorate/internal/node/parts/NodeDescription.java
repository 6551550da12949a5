package io.quorate.internal.node.parts;

import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.ExecutionComparison.Difference;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.Clocks;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.DiskProbe;
import io.quorate.port.Liveness;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.function.Consumer;

/**
 * All that a {@code NodeAgent} is built from. The constructor takes what every member needs. The
 * public fields are what a member can do without, and are set before the agent is created. The
 * agent then owns all parts, and closes them.
 */
public final class NodeDescription {
    /** By default a member takes snapshots only when it is asked to. */
    public SnapshotPolicy snapshots = SnapshotPolicy.OFF;
    public HealthLimits health = HealthLimits.off();
    public DiskProbe probe = DiskProbe.NONE;
    public HeapGauge heap = HeapGauge.none();
    /** {@code max-state}; 0 for no limit. */
    public long maxStateBytes;
    /** The members to connect to, even if the log lacks them. */
    public List<Peer> peers = List.of();
    /** What watches the processes of the peers. */
    public Liveness links = Liveness.NONE;
    public Keyring keyring = Keyring.OFF;
    public ExecutionRecord executions = new ExecutionRecord();
    /** Where the member has diverged in an earlier run; null if it has not. */
    public Difference divergence;
    /** Stores that for the next run. */
    public Consumer<Difference> onDiverged = _ -> {};
    public NodeLog log = NodeLog.NONE;
    public NodeLog securityLog = NodeLog.NONE;
    /** Whether the member asks its leader until it {@code DutyCycle.hasCaughtUp}. */
    public boolean isCatchUpWatched;

    public final RaftConfig config;
    public final IngressConfig limits;
    public final Storage storage;
    public final Transport transport;
    public final StateMachine stateMachine;
    public final Clocks clocks;
    public final NodeCounters counters;

    /**
     * Describes a member without any of the optional parts.
     *
     * @param clocks read by the duty cycle alone
     * @throws IllegalArgumentException if the log cannot hold the longest command
     */
    public NodeDescription(final RaftConfig config, final IngressConfig limits,
            final Storage storage, final Transport transport, final StateMachine stateMachine,
            final Clocks clocks, final NodeCounters counters) {
        if (limits.entryCapacity() > storage.log().maxPayloadLength()) {
            throw new IllegalArgumentException("the maximum command length, "
                    + limits.maxCommandLength()
                    + " bytes, plus the session header exceeds the log's limit of "
                    + storage.log().maxPayloadLength());
        }
        this.config = config;
        this.limits = limits;
        this.storage = storage;
        this.transport = transport;
        this.stateMachine = stateMachine;
        this.clocks = clocks;
        this.counters = counters;
    }
}
