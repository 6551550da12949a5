package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Records a client's requests and delivers the replies of the test. */
public final class ScriptedChannel extends InMemoryChannel {
    /** The outcome that stands for an answer that does not arrive. */
    public static final Outcome SILENCE = Outcome.ACCEPTED;

    final List<String> said = new ArrayList<>();
    final List<Long> correlations = new ArrayList<>();
    final Deque<UnsafeBuffer> replies = new ArrayDeque<>();
    final Set<Integer> gone = new HashSet<>();
    final Set<Integer> restarted = new HashSet<>();
    public final Set<Integer> unconnected = new HashSet<>();
    public final Set<Integer> disconnected = new HashSet<>();
    final Set<Integer> full = new HashSet<>();       // connected, but without room
    long refusedFrom = Long.MAX_VALUE;       // no room for commands of this number and above
    int runCapacity;
    long messagesOfEach;
    long arrivingNs;
    boolean knowsMembers = true;
    boolean isBroken;

    /** Removes the recorded requests, and queues the answer of {@code member} to each. */
    public void answerAll(final Function<String, Reply> member) {
        while (!said.isEmpty()) {
            final Reply answer = member.apply(said.remove(0));
            final long correlation = correlations.remove(0);
            if (answer.outcome() == SILENCE) {
                continue;
            }
            final int body = ClientReply.bodyOffset();
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[body + answer.bytes().length]);
            frame.putBytes(0, ClientReply.allocated().index(answer.index())
                    .outcome(answer.outcome().code(), answer.leaderId())
                    .correlation(correlation)
                    .body(new UnsafeBuffer(answer.bytes()), 0, answer.bytes().length).buffer(),
                    0, body);
            frame.putBytes(body, answer.bytes());
            replies.add(frame);
        }
    }

    @Override
    public boolean learnMembers(final int from) {
        return knowsMembers;
    }

    @Override
    public long arrivingNs(final int member) {
        return arrivingNs;
    }

    @Override
    public int runCapacity() {
        return runCapacity;
    }

    @Override
    public boolean send(final int member, final ClientRequest request,
            final DirectBuffer body, final int offset, final int length) {
        if (isBroken) {
            throw new IllegalStateException("the test has broken the channel");
        }
        if (full.contains(member)
                || request.kind() == ClientRequest.COMMAND && request.seq() >= refusedFrom) {
            return false;
        }
        said.add(member + (request.kind() == ClientRequest.COMMAND
                ? ": " + request.seq() + "/" + request.firstOutstanding() + " of "
                        + request.session()
                : ": kind " + request.kind()));
        correlations.add(request.correlation());
        return true;
    }

    @Override
    public int poll(final ReplyHandler handler) {
        final int count = replies.size();
        while (!replies.isEmpty()) {
            final UnsafeBuffer frame = replies.remove();
            final ClientReply reply = new ClientReply();
            reply.wrap(frame, 0, frame.capacity());
            handler.onReply(reply);
        }
        return count;
    }

    @Override
    public boolean connect(final int member) {
        return !unconnected.contains(member);
    }

    @Override
    public boolean hasDisconnected(final int member) {
        return disconnected.remove(member);
    }

    @Override
    public boolean isGone(final int member) {
        return gone.contains(member);
    }

    @Override
    public void forgetRestart(final int member) {
        if (restarted.contains(member)) {
            gone.remove(member);
        }
    }

    @Override
    public void close() {
        said.add("closed");
    }

    @Override
    public long messagesFrom(final int member) {
        return messagesOfEach;
    }
}
