package io.quorate.internal.sim.clients;

import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import org.agrona.DirectBuffer;

/**
 * What clients ask of a simulated cluster, and what is made of the answers. {@link ReplyChecker}
 * numbers the commands and checks what holds for any of them; a workload adds what it alone knows.
 */
public interface Workload {
    /** Something to be read. */
    record Read(ReadLevel level, DirectBuffer query) {
    }

    /** Whether some client has no open request, and so may submit one. */
    default boolean hasFreeClient() {
        return true;
    }

    /** The bytes of the next command, 2,000 at most. */
    byte[] command(int number);

    /**
     * Returns a command that changes nothing this workload checks, so its answer can be ignored.
     */
    byte[] harmless(SeededRandom random);

    /**
     * Called once for each command, with its answer.
     *
     * @param reply what the state machine replied; empty unless the command is committed
     */
    default void onAnswer(final int number, final Outcome outcome, final DirectBuffer reply) {
    }

    /** The read that a client makes next; null if it submits a command instead. */
    default Read read(final int number) {
        return null;
    }

    /** Returns a read at {@code level}; null if nothing can be read. */
    default Read read(final int number, final ReadLevel level) {
        return null;
    }

    /**
     * Called once for each read, with its answer.
     *
     * @param index what the node had applied, if it answered
     * @param reply what its state machine said; empty unless it answered
     */
    default void onRead(final int number, final SimulatedNode node, final Outcome outcome,
            final long index, final DirectBuffer reply) {
    }

    /** Checks the whole history after the run; returns how many operations that has. */
    default int check() {
        return 0;
    }
}
