package io.quorate.sim.clients;

import io.quorate.node.AnswerHandler;
import io.quorate.sim.cluster.SimulatedNode;

/** Clients with sessions: receives their replies, and learns when a command is executed. */
public interface SessionReplyListener {
    /** The handler of a node's answers. */
    AnswerHandler of(SimulatedNode node);

    /**
     * The first node executes a command.
     *
     * @param number as the command has it in front, without its sign
     */
    void onFirstApply(long number, long index, int reply);
}
