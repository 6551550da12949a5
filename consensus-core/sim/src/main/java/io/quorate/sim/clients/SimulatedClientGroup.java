package io.quorate.sim.clients;

import io.quorate.node.Answer;
import io.quorate.sim.cluster.SimulatedNode;

/** Clients of one kind, which reach each process through a submitter of their own. */
public interface SimulatedClientGroup {
    /** Receives an answer of the process that runs on {@code node}. */
    void onAnswer(SimulatedNode node, Answer answer);
}
