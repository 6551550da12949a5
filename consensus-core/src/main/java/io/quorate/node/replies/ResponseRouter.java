package io.quorate.node.replies;

import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.counters.CounterValues;
import io.quorate.node.local.LocalSubmitters;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.wire.ClientReplies;
import io.quorate.wire.ClientReply;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends each reply to its {@link RequesterIds}. Every request gets one reply, and gets it here, so
 * this is where replies are counted, and where one that is too long is cut.
 *
 * <p>A reply that a connection does not take at once is kept, and sent later. If there is no room
 * for that, it is dropped and counted, and the client asks again. So a slow or dead client never
 * delays the node.
 */
public final class ResponseRouter {
    private final Raft raft;
    private final Transport transport;
    private final CounterValues counters;
    private final LocalSubmitters submitters;
    private final UnsentReplies unsent = new UnsentReplies();
    private final RemoteReplyBatch toClients;
    private final ClientReply toMember;
    private final int longestToLocal;
    private final int longestToRemote;
    private final UnsafeBuffer leaderAddress = new UnsafeBuffer(0, 0);
    private int addressOf;

    /**
     * Creates a router.
     *
     * @param toMember      reused for each reply to a member
     * @param toClient      reused for the replies to clients
     * @param replyCapacity bytes of the longest reply; a list of members on the network may be more
     */
    public ResponseRouter(final Raft raft, final Transport transport, final CounterValues counters,
            final LocalSubmitters submitters, final ClientReply toMember,
            final ClientReplies toClient, final int replyCapacity) {
        this.raft = raft;
        this.transport = transport;
        this.counters = counters;
        this.submitters = submitters;
        this.toMember = toMember;
        longestToLocal = replyCapacity;
        longestToRemote = Math.max(replyCapacity, Configuration.LENGTH_MAX);
        toClients = new RemoteReplyBatch(transport, counters, toClient, unsent, longestToRemote);
    }

    /** Returns the length in bytes of the longest reply that the requester can receive whole. */
    public int longestReplyTo(final long requester) {
        return RequesterIds.isSubmitter(requester) ? longestToLocal : longestToRemote;
    }

    /** Answers a request. The reply's bytes are copied before this returns. */
    public void send(final long requester, final long correlation, final Outcome outcome,
            final int leaderId, final long index, final DirectBuffer reply, final int length) {
        counters.countAnswer(outcome);
        final boolean isLocal = RequesterIds.isSubmitter(requester);
        final int longest = longestReplyTo(requester);
        Outcome told = outcome;
        DirectBuffer body = reply;
        int bytes = Math.min(length, longest);
        if (length > longest && outcome == Outcome.COMMITTED) {  // by a leader with a higher limit
            told = Outcome.ANSWER_TOO_LONG;
            bytes = 0;
        } else if (outcome == Outcome.NOT_LEADER && leaderId != 0 && !isLocal) {
            body = addressOf(leaderId);
            bytes = body.capacity();
        }
        if (isLocal) {
            submitters.answer(RequesterIds.submitter(requester), (int) correlation, told, leaderId,
                    index, body, bytes);
        } else if (RequesterIds.isClient(requester)) {
            toClients.add(requester, told, leaderId, correlation, index, body, bytes);
        } else {
            sendToMember(requester, correlation, told, leaderId, index, body, bytes);
        }
    }

    private void sendToMember(final long member, final long correlation, final Outcome outcome,
            final int leaderId, final long index, final DirectBuffer body, final int length) {
        if ((unsent.isHolding(member)
                || !offer(member, correlation, outcome, leaderId, index, body, length))
                && !unsent.hold(member, body, length, copy -> offer(member, correlation, outcome,
                        leaderId, index, copy, copy.capacity()))) {
            counters.increment(NodeCounter.REPLIES_LOST);
        }
    }

    private boolean offer(final long member, final long correlation, final Outcome outcome,
            final int leaderId, final long index, final DirectBuffer body, final int length) {
        toMember.outcome(outcome.code(), leaderId).index(index).correlation(correlation)
                .body(body, 0, length);
        return transport.send(RequesterIds.member(member), toMember, body, 0, length);
    }

    /** The leader's address as bytes, which are kept until the leader changes. */
    private DirectBuffer addressOf(final int leaderId) {
        if (addressOf != leaderId) {
            final Configuration.Member leader = raft.configuration().member(leaderId);
            leaderAddress.wrap(
                    (leader == null ? "" : leader.address()).getBytes(StandardCharsets.UTF_8));
            addressOf = leaderId;
        }
        return leaderAddress;
    }

    /** Sends the replies of this cycle in batches, after those that could not be sent earlier. */
    public void flush() {
        submitters.flush();
        unsent.sendAgain();
        toClients.flush();
    }
}
