package io.quorate.sim.clients;

import io.quorate.client.Channel;
import io.quorate.client.LocalReply;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.wire.ClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;

/** The channel between a client and simulated members; subclasses add the network's faults. */
abstract class SimulatedClientChannel implements Channel, SessionReplyListener {
    public final SimulationContext sim;
    private final Deque<LocalReply> arrived = new ArrayDeque<>();

    SimulatedClientChannel(final SimulationContext sim) {
        this.sim = sim;
    }

    /** Returns a copy of a request, as the client reuses the object that it has sent. */
    public static ClientRequest copyOf(final ClientRequest request) {
        return ClientRequest.allocated().kind(request.kind(), request.level())
                .correlation(request.correlation()).session(request.session())
                .seq(request.seq(), request.firstOutstanding());
    }

    /** Delivers a request to a member, if its process runs. */
    final void arrive(final SimulatedNode node, final ClientRequest request,
            final DirectBuffer body) {
        if (node.isUp()) {
            submit(node, request, body);
            node.wakeSoon();
        }
    }

    public abstract void submit(SimulatedNode node, ClientRequest request, DirectBuffer body);

    @Override
    public final AnswerHandler of(final SimulatedNode node) {
        return answer -> {
            if (!node.agent().isStopped()) {             // the dead say nothing
                onAnswer(answer);
            }
        };
    }

    /**
     * Called when a member has answered. Call {@link #receive} when the answer arrives at the
     * client.
     */
    public abstract void onAnswer(Answer answer);

    final void receive(final LocalReply reply) {
        arrived.add(reply);
    }

    @Override
    public final int poll(final ReplyHandler to) {
        int heard = 0;
        while (!arrived.isEmpty()) {
            arrived.remove().tell(to);
            heard++;
        }
        return heard;
    }

    @Override
    public final boolean isGone(final int member) {
        return sim.links.isGone(member);
    }

    @Override
    public final void close() {
        arrived.clear();
    }
}
