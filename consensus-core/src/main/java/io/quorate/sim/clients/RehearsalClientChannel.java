package io.quorate.sim.clients;

import io.quorate.client.LocalReply;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.sim.Rehearsal;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.cluster.StateMachineFactory;
import io.quorate.wire.ClientRequest;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Connects one client with sessions to the members of a {@link Rehearsal}, as a network does: a
 * member that is down or paused is silent. Checks that each command is executed once, at the index
 * of its answer (I12).
 */
public final class RehearsalClientChannel extends SimulatedClientChannel {
    private static final int SEQ_BITS = 24;

    private final long delayNs;
    private final Map<Long, Long> appliedAt = new HashMap<>();
    private final Map<Long, Long> numbers = new HashMap<>();     // by the request's correlation

    public RehearsalClientChannel(final SimulationContext sim, final long delayNs) {
        super(sim);
        this.delayNs = delayNs;
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        final boolean isCommand = request.kind() == ClientRequest.COMMAND;
        final int prefix = isCommand ? StateMachineFactory.PREFIX_LENGTH : 0;
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[prefix + length]);
        bytes.putBytes(prefix, body, offset, length);
        if (isCommand) {
            final long number = request.session() << SEQ_BITS | request.seq();
            numbers.put(request.correlation(), number);
            bytes.putLong(0, -number);
        }
        final ClientRequest copy = copyOf(request);
        sim.time.after(delayNs, () -> arrive(sim.node(member), copy, bytes));
        return true;
    }

    @Override
    public void submit(final SimulatedNode node, final ClientRequest request,
            final DirectBuffer body) {
        node.submitters().sessions().submit(request, body, 0, body.capacity());
    }

    @Override
    public void onAnswer(final Answer answer) {
        final Long number = numbers.get(answer.correlationId());
        if (answer.outcome() == Outcome.COMMITTED && number != null
                && appliedAt.getOrDefault(number, 0L) != answer.index()) {
            sim.checks.fail("I12 exactly once: a command was answered as committed at {}, and"
                    + " was executed at {}", answer.index(), appliedAt.get(number));
        }
        final LocalReply reply = new LocalReply().keep(answer);
        sim.time.after(delayNs, () -> receive(reply));
    }

    @Override
    public void onFirstApply(final long number, final long index, final int replied) {
        final Long before = appliedAt.put(number, index);
        if (before != null) {
            sim.checks.fail("I12 exactly once: a command was executed at {} and again at {}",
                    before, index);
        }
    }
}
