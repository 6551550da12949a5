package io.quorate.peers.adapter;

/** One node of a system under comparison, across its restarts. One thread calls all methods. */
public interface PeerNode {
    /** Returns whether the node was started and has not been killed since. */
    boolean isAlive();

    /** Whether the node considers itself the leader; false while it is down. */
    boolean isLeader();

    /** The term in which the node leads. If two nodes claim to lead, the newer term decides. */
    default long term() {
        return 0;
    }

    /** Starts the node: empty the first time, later with the data that it has stored. */
    void start();

    /** Stops the node without notice to the others, as far as the system allows. */
    void kill();

    /** How many commands its state machine has applied. */
    long applied();

    /** See {@link PeerCluster#describeSettings}. */
    default String describeSettings() {
        return "";
    }
}
