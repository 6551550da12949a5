package io.quorate.sim.recovery;

import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.sim.checks.RuleViolation;
import io.quorate.sim.clients.SimulatedClientGroup;
import io.quorate.sim.cluster.ObservedStateMachine;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.recovery.States.State;
import io.quorate.sim.settings.SeededRandom;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Clients that write and read at any member, and check that there is one history at a time (I14).
 * An answer contains all that was answered before its request, unless a new history has begun
 * since; and nobody answers from an earlier history once a later one has answered.
 */
final class HistoryClients implements SimulatedClientGroup {
    private static final DirectBuffer QUERY = new UnsafeBuffer(new byte[Long.BYTES]);

    private final SimulationContext sim;
    private final SeededRandom random;
    private final States states;
    private final Map<Long, State> mustSee = new HashMap<>();    // by open request
    private State newest;
    private long number;

    HistoryClients(final SimulationContext sim, final SeededRandom random, final States states) {
        this.sim = sim;
        this.random = random;
        this.states = states;
        newest = states.get(0);
    }

    /** The newest state that was answered. */
    State newest() {
        return newest;
    }

    /** Sends a command or a read to any member. */
    void ask() {
        final SimulatedNode node = sim.anyNode(random);
        if (node.isUp() && submit(node) == Outcome.ACCEPTED) {
            mustSee.put(number, newest);
            node.wakeSoon();
        }
    }

    private Outcome submit(final SimulatedNode node) {
        number++;
        if (random.chance(0.5)) {
            return node.submitter(this).read(
                    random.chance(0.5) ? ReadLevel.LINEARIZABLE : ReadLevel.LEASE, number, QUERY, 0,
                    QUERY.capacity());
        }
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES]);
        body.putLong(0, number);
        final DirectBuffer command = ObservedStateMachine.numbered(number, body.byteArray());
        return node.submitter(this).submit(number, command, 0, command.capacity());
    }

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        final State before = mustSee.remove(answer.correlationId());
        if (answer.outcome() != Outcome.COMMITTED && answer.outcome() != Outcome.ANSWERED) {
            return;
        }
        final State seen = states.get(answer.reply().getInt(0));
        if (seen.history() < before.history()) {
            throw new RuleViolation("I14 one history: node {} answers from {}, which was given up"
                    + " for {}", node.id(), seen, before);
        }
        if (seen.history() == before.history() && !states.contains(seen, before)) {
            throw new RuleViolation("I14 one history: node {} answers from {} without {}, and no"
                    + " new history has begun", node.id(), seen, before);
        }
        if (seen.history() > newest.history()
                || seen.history() == newest.history() && seen.index() > newest.index()) {
            newest = seen;
        }
    }
}
