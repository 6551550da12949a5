package io.quorate.port;

import org.agrona.MutableDirectBuffer;

/**
 * What a node must find again beside the state of a {@link PersistentStateMachine}: the last entry
 * that was applied, clients' sessions, and timers. It has some 100 bytes for each session and each
 * reply that is kept.
 */
@FunctionalInterface
public interface NodeState {
    /** Writes the node's state and returns its length in bytes. The buffer must be able to grow. */
    int write(MutableDirectBuffer target, int offset);
}
