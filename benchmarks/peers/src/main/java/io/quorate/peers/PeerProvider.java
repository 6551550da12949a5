package io.quorate.peers;

import io.quorate.port.Durability;

/**
 * Brings a system of your own into the comparison. {@code quorate peers --peer my.jar} finds it
 * through {@link java.util.ServiceLoader}. benchmarks/peers/examples has an example.
 */
public interface PeerProvider {
    /** Returns the system's name for commands and tables: lower-case letters, digits, dashes. */
    String name();

    /** How commands reach the system, which selects the mode of Quorate to compare it with. */
    default PeerKind.Way way() {
        return PeerKind.Way.NETWORK;
    }

    /** Returns why the system cannot be measured with {@code durability}; empty if it can. */
    default String hindrance(final Durability durability) {
        return "";
    }

    /** The shortest heartbeat at which the system still works, in milliseconds. */
    default int lowestHeartbeatMs() {
        return 10;
    }

    /** The shortest election timeout at which the system still works, in milliseconds. */
    default int lowestElectionTimeoutMs() {
        return 100;
    }

    /** Starts three nodes and a client; returns when one of the nodes leads. */
    Peer start(PeerConfig config);
}
