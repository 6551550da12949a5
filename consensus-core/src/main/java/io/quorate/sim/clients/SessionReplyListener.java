package io.quorate.sim.clients;

import io.quorate.node.AnswerHandler;
import io.quorate.sim.cluster.SimulatedNode;

/** Clients with sessions: receives their replies, and learns when a command is executed. */
public interface SessionReplyListener {
    /** Returns the handler that receives the answers of {@code node}. */
    AnswerHandler of(SimulatedNode node);

    /**
     * Called when command {@code number} is executed for the first time on any node.
     *
     * @param number as the command has it in front, without its sign
     */
    void onFirstApply(long number, long index, int reply);
}
