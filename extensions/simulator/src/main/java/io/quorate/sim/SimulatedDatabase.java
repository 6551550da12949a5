package io.quorate.sim;

import org.agrona.DirectBuffer;

/**
 * Stands for the database in which a {@link io.quorate.port.PersistentStateMachine} of a simulated
 * member keeps its state. It survives the end of the member's process and is lost with its disk.
 */
public interface SimulatedDatabase {
    /** Returns the content that was committed last; null if there is none. */
    DirectBuffer content();

    /**
     * Replaces the content, in one transaction that is durable on return. The process may end
     * before or after it.
     */
    void commit(DirectBuffer content, int offset, int length);

    /** Removes the content, in one transaction that is durable on return. */
    void clear();
}
