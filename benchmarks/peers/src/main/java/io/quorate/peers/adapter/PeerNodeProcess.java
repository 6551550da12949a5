package io.quorate.peers.adapter;

import io.quorate.benchmarks.process.ChildProcess;

/** A node that is a process of its own. */
public interface PeerNodeProcess extends PeerNode {
    /** Returns the node's process, which is the same object across restarts. */
    ChildProcess process();

    /** Returns whether the process runs; throws, with the end of its log, if it ended by itself. */
    @Override
    default boolean isAlive() {
        process().checkFailure();
        return process().runs();
    }

    /** How far the node has applied the log, in any unit that all nodes share. */
    default long position() {
        return applied();
    }

    /** Returns false while the node holds back from elections because of an earlier fault. */
    default boolean isReadyToLead() {
        return true;
    }

    @Override
    default void start() {
        process().start();
    }

    @Override
    default void kill() {
        process().kill();
    }
}
