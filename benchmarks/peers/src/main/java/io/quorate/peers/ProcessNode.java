package io.quorate.peers;

import io.quorate.benchmarks.process.ChildProcess;

/** A node that is a process of its own. */
public interface ProcessNode extends PeerNode {
    /** Its process, across restarts. */
    ChildProcess process();

    /** Throws, with the end of its log, if the process has ended by itself. */
    @Override
    default boolean isAlive() {
        process().checkFailure();
        return process().runs();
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
