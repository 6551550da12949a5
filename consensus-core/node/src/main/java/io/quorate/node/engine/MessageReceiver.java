package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.port.Liveness;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.wire.AddressReport;
import io.quorate.wire.AppendEntries;
import io.quorate.wire.AppendReply;
import io.quorate.wire.Check;
import io.quorate.wire.CheckReply;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.InstallSnapshot;
import io.quorate.wire.Message;
import io.quorate.wire.MessageType;
import io.quorate.wire.ReadReply;
import io.quorate.wire.ReadRequest;
import io.quorate.wire.RequestVote;
import io.quorate.wire.SnapshotReply;
import io.quorate.wire.TimeoutNow;
import io.quorate.wire.VoteReply;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Checks each frame from another member and passes its message on: to Raft, or to the forwarded
 * requests. Frames that are damaged, belong to another cluster or come from an unknown member are
 * dropped and counted.
 */
public final class MessageReceiver implements FrameHandler {
    private final Raft raft;
    private final RequestDispatcher requests;
    private final ForwardedRequests forwarded;
    private final CounterValues counters;
    private final long clusterId;
    private final IntHashSet peers = new IntHashSet();
    private Liveness links = Liveness.NONE;
    private Predicate<Message> filter = message -> true;
    private final Int2ObjectHashMap<Message> flyweights = new Int2ObjectHashMap<>();     // by type

    public MessageReceiver(final RaftConfig config, final Raft raft,
            final RequestDispatcher requests,
            final ForwardedRequests forwarded, final CounterValues counters) {
        this.raft = raft;
        this.requests = requests;
        this.forwarded = forwarded;
        this.counters = counters;
        clusterId = config.clusterId();
        List.of(new RequestVote(), new VoteReply(), new AppendEntries(), new AppendReply(),
                new InstallSnapshot(), new SnapshotReply(), new ReadRequest(), new ReadReply(),
                new TimeoutNow(), new Check(), new CheckReply(), new AddressReport(),
                new ClientRequest(), new ClientReply())
                .forEach(message -> flyweights.put(message.type(), message));
    }

    /** Sets the liveness links, which are informed of each message from a member. */
    public void watchProcesses(final Liveness next) {
        links = next;
    }

    /** Sets the members whose messages are accepted. */
    public void peers(final List<Peer> next) {
        peers.clear();
        next.forEach(peer -> peers.add(peer.id()));
    }

    /** Sets a filter that sees each member's message first, and returns whether to pass it on. */
    public void filter(final Predicate<Message> next) {
        filter = next;
    }

    @Override
    public void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        final Message.Validity validity = Message.validate(buffer, offset, length, clusterId);
        if (validity != Message.Validity.SOUND) {
            counters.countDropped(validity);
            return;
        }
        final Message message = flyweights.get(Message.typeOf(buffer, offset));
        if (message == null) {
            counters.increment(NodeCounter.MALFORMED);
            return;
        }
        message.wrap(buffer, offset, length);
        if (!peers.contains(message.from())) {
            counters.increment(NodeCounter.UNKNOWN_MEMBER);
        } else if (filter.test(message) && message.type() != MessageType.ADDRESS_REPORT) {
            links.onHeard(message.from());
            receive(message);
        }
    }

    private void receive(final Message message) {
        switch (message.type()) {
            case MessageType.CLIENT_REQUEST -> requests.onForwarded((ClientRequest) message);
            case MessageType.CLIENT_REPLY -> forwarded.onReply((ClientReply) message);
            default -> raft.hear(message);
        }
    }
}
