package io.quorate.internal.sim.clients;

import io.quorate.client.SeveralClustersException;
import io.quorate.internal.operator.AdminClient;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.NodeCounter;
import io.quorate.node.Reply;
import io.quorate.raft.Configuration;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks which cluster and history a client believes that has just started. */
public final class NewClients {
    private static final int CLIENTS = 3;
    private static final int STEPS_PER_HEARTBEAT = 10;

    private final SimulationContext sim;
    private final SeededRandom random;

    /** Prepares clients that have the addresses of that cluster. */
    public NewClients(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
    }

    /** Requires that an operator reaches the leader of these members, whichever others run. */
    public void requireLeaderAmong(final List<SimulatedNode> survivors) {
        final ClientProcess process = start();
        final Set<Integer> found = operator(process).findLeader().configuration().members()
                .stream().map(Configuration.Member::id).collect(Collectors.toSet());
        if (!found.equals(survivors.stream().map(SimulatedNode::id).collect(Collectors.toSet()))) {
            throw new RuleViolation("I14 one history: a new client has found the leader of {},"
                    + " which a recovery has left out: {}", found, sim.describe());
        }
        process.close();
    }

    /**
     * Founds this cluster and a twin with the same ids, and gives the clients one address of the
     * twin. They must work with this cluster. Of two members, they must believe neither.
     */
    public void runBesideTwin(final SimulationContext twin) {
        found(sim);
        found(twin);
        keepInStep(twin);
        while (!Stream.concat(sim.nodes.stream(), twin.nodes.stream()).allMatch(node ->
                node.raft().troubles().isComplete()
                && node.raft().configuration().isClusterIdentityCommitted())) {
            sim.time.runFor(sim.cluster.heartbeatNs());
        }
        for (int i = 0; i < CLIENTS; i++) {
            final ClientProcess process = start();
            process.transport.misroute(twin.anyNode(random));
            sim.coverage.count(Fault.FOREIGN_ADDRESS);
            use(process, twin);
            process.close();
        }
    }

    private void use(final ClientProcess process, final SimulationContext twin) {
        final CompletableFuture<Reply> put = process.client.submit(new byte[Long.BYTES]);
        while (!put.isDone()) {
            sim.time.next(Long.MAX_VALUE);
        }
        final Throwable failure = put.isCompletedExceptionally() ? put.exceptionNow() : null;
        if (twin.nodes.stream().anyMatch(node -> node.counters().get(NodeCounter.EXECUTED) > 0)) {
            throw new RuleViolation("I18 one cluster: a client's command was executed by the"
                    + " cluster that has one of its {} addresses", sim.nodes.size());
        } else if (sim.nodes.size() > 2 ? failure != null
                : !(failure instanceof SeveralClustersException)) {
            throw new RuleViolation("I18 one cluster: with one of {} addresses in another cluster,"
                    + " a client's command has ended with {}", sim.nodes.size(), failure);
        }
    }

    private void found(final SimulationContext cluster) {
        cluster.machines = _ -> (_, _, _, _, _) -> 0;
        cluster.startCalm(random);
    }

    private void keepInStep(final SimulationContext twin) {
        twin.time.runUntil(sim.time.nowNs());
        sim.time.after(sim.cluster.heartbeatNs() / STEPS_PER_HEARTBEAT, () -> keepInStep(twin));
    }

    private ClientProcess start() {
        return new ClientProcess(sim, random.fork(), 4 * sim.cluster.electionNsMax(),
                100 * sim.cluster.electionNsMax());
    }

    private AdminClient operator(final ClientProcess process) {
        return new AdminClient(process.client, () -> sim.time.next(Long.MAX_VALUE));
    }
}
