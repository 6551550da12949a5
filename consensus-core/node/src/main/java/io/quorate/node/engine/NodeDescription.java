package io.quorate.node.engine;

import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.RaftConfig;

/**
 * All that a node is built from. The node owns these parts, and closes them.
 *
 * @param clocks read by the duty cycle alone
 */
public record NodeDescription(RaftConfig config, IngressConfig limits, SnapshotPolicy snapshots,
        Storage storage, Transport transport, StateMachine stateMachine, Clocks clocks,
        NodeCounters counters) {
    /** Refuses a log that cannot hold the longest command. */
    public NodeDescription {
        if (limits.entryCapacity() > storage.log().maxPayloadLength()) {
            throw new IllegalArgumentException("the maximum command length, "
                    + limits.maxCommandLength()
                    + " bytes, plus the session header exceeds the log's limit of "
                    + storage.log().maxPayloadLength());
        }
    }
}
