package io.quorate.internal.sim.cluster;

import io.quorate.client.QuorateClient;
import io.quorate.node.Clocks;
import io.quorate.node.ReadLevel;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.sim.Fault;

/**
 * What a test puts between a node and its simulated parts, to see whether the checkers find it.
 * Checkers look at the parts themselves, below whatever is planted.
 */
public interface PlantedBug {
    /** Nothing planted. */
    PlantedBug NONE = new PlantedBug() {
    };

    /** The bug of the cluster that runs afterwards for that fault; none by default. */
    default PlantedBug after(final Fault fault) {
        return NONE;
    }

    /** Replaces the storage of a node that starts. */
    default Storage storage(final SimulatedNode node, final Storage storage) {
        return storage;
    }

    /** Replaces the transport of a node that starts. */
    default Transport transport(final SimulatedNode node, final Transport transport) {
        return transport;
    }

    /** Replaces the clocks of a node that starts. */
    default Clocks clocks(final SimulatedNode node, final Clocks clocks) {
        return clocks;
    }

    /** Replaces the level at which a read is served. */
    default ReadLevel level(final ReadLevel asked) {
        return asked;
    }

    /** Replaces the session in which a command is executed. */
    default long session(final long asked) {
        return asked;
    }

    /** Changes a production client before each of its duty cycles. */
    default void onClientCycle(final QuorateClient client) {
        // nothing, in most
    }

    /** Replaces the state machine of a node that starts. */
    default StateMachine stateMachine(final SimulatedNode node, final StateMachine machine) {
        return machine;
    }
}
