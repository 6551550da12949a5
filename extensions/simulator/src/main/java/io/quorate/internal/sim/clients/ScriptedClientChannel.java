package io.quorate.internal.sim.clients;

import io.quorate.client.InMemoryChannel;
import io.quorate.internal.calls.LocalReply;
import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNetwork.ExtraDelay;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.faults.ObservedStateMachine;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.sim.Rehearsal;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Connects one client with sessions to the members of a {@link Rehearsal}, as a network does: a
 * member that is down or paused is silent. Checks that each command is executed once, at the index
 * of its answer (I12).
 */
public final class ScriptedClientChannel extends InMemoryChannel implements SimulatedClientGroup {
    private static final int SEQ_BITS = 24;

    private final SimulationContext sim;
    private final ReplyChecker replies;
    private final long delayNs;
    private final Map<Long, Long> numbers = new HashMap<>();     // by the request's correlation
    private final Deque<ClientReply> arrived = new ArrayDeque<>();
    private long announcedTerm;

    ScriptedClientChannel(final SimulationContext sim, final ReplyChecker replies,
            final long delayNs) {
        this.sim = sim;
        this.replies = replies;
        this.delayNs = delayNs;
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        final boolean isCommand = request.kind() == ClientRequest.COMMAND;
        final int prefix = isCommand ? ObservedStateMachine.PREFIX_LENGTH : 0;
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[prefix + length]);
        bytes.putBytes(prefix, body, offset, length);
        if (isCommand) {
            final long number = -(request.session() << SEQ_BITS | request.seq());
            numbers.put(request.correlation(), number);
            bytes.putLong(0, number);
        }
        carry(member, request, bytes,
                delayNs + sim.network.extraDelay.ns(ExtraDelay.CLIENT, member, length));
        return true;
    }

    private void carryBack(final int member, final Answer answer) {
        final Long number = numbers.get(answer.correlationId());
        if (answer.outcome() == Outcome.COMMITTED && number != null) {
            replies.checkIndex(number, answer);
        }
        final ClientReply reply = new LocalReply().keep(answer);
        sim.time.after(delayNs + sim.network.extraDelay.ns(member, ExtraDelay.CLIENT, 0),
                () -> arrived.add(reply));
    }

    /** Delivers a request after a delay, if the member's process runs by then. */
    private void carry(final int member, final ClientRequest request, final DirectBuffer body,
            final long delayNs) {
        final ClientRequest copy = ClientRequest.allocated()     // the client reuses its own
                .kind(request.kind(), request.level()).correlation(request.correlation())
                .session(request.session()).seq(request.seq(), request.firstOutstanding());
        sim.time.after(delayNs, () -> {
            final SimulatedNode node = sim.node(member);
            if (node.isUp()) {
                node.submitter(this).submit(copy, body, 0, body.capacity());
                node.wakeSoon();
            }
        });
    }

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        if (!node.agent().isStopped()) {                 // the dead say nothing
            carryBack(node.id(), answer);
        }
    }

    @Override
    public int poll(final ReplyHandler to) {
        announce();
        int heard = 0;
        while (!arrived.isEmpty()) {
            to.onReply(arrived.remove());
            heard++;
        }
        return heard;
    }

    /** Sends the notice that a new leader sends its clients on a network. */
    private void announce() {
        for (final SimulatedNode node : sim.nodes) {
            if (node.isLeader() && !node.isPaused() && node.raft().term() > announcedTerm) {
                announcedTerm = node.raft().term();
                final ClientReply notice = new LocalReply().keepNotice(node.id(), announcedTerm);
                sim.time.after(sim.conditions.network().delayNs()
                        + sim.network.extraDelay.ns(node.id(), ExtraDelay.CLIENT, 0),
                        () -> arrived.add(notice));
            }
        }
    }

    @Override
    public boolean isGone(final int member) {
        return sim.links.isGone(member);
    }

    @Override
    public void close() {
        arrived.clear();
    }
}
