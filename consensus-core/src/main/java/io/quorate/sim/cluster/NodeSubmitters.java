package io.quorate.sim.cluster;

import io.quorate.node.AnswerHandler;
import io.quorate.node.NodeAgent;
import io.quorate.node.Submitter;
import io.quorate.sim.checks.ReplyChecker;
import io.quorate.sim.clients.ReadClients;

/** The submitters through which simulated clients reach one process of a member. */
public final class NodeSubmitters {
    private final AnswerHandler onCommand;
    private final AnswerHandler onRead;
    private final AnswerHandler onSession;
    private final AnswerHandler onClient;
    private final Submitter commands;
    private final Submitter reads;
    private final Submitter sessions;
    private final Submitter client;                      // null where the run has none

    NodeSubmitters(final SimulationContext sim, final SimulatedNode node, final NodeAgent agent,
            final ReplyChecker answers, final ReadClients readers) {
        onCommand = answers.of(node);
        onRead = readers.of(node);
        onSession = sim.sessions.of(node);
        onClient = sim.clients == null ? null : sim.clients.of(node);
        commands = agent.submitter(sim.submitterWindow);
        reads = agent.submitter(sim.submitterWindow);
        sessions = agent.submitter(sim.submitterWindow);
        client = sim.clients == null ? null : agent.submitter(sim.submitterWindow);
    }

    /** Delivers the waiting answers to the clients, and returns how many there were. */
    public int poll() {
        return commands.poll(onCommand, Integer.MAX_VALUE)
                + reads.poll(onRead, Integer.MAX_VALUE)
                + sessions.poll(onSession, Integer.MAX_VALUE)
                + (client == null ? 0 : client.poll(onClient, Integer.MAX_VALUE));
    }

    /** The submitter for the workload's commands and reads. */
    public Submitter commands() {
        return commands;
    }

    /** The submitter for reads that only ask for the applied index. */
    public Submitter reads() {
        return reads;
    }

    /** The submitter for clients with sessions. */
    public Submitter sessions() {
        return sessions;
    }

    /** The submitter for the production client. */
    public Submitter client() {
        return client;
    }
}
