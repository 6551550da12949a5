package io.quorate.internal.sim.cluster;

import io.quorate.node.Answer;

/** Clients of one kind, which reach each process through a submitter of their own. */
public interface SimulatedClientGroup {
    /** Receives an answer of the process that runs on {@code node}. */
    void onAnswer(SimulatedNode node, Answer answer);
}
