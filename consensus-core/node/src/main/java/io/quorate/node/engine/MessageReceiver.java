package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.addresses.PeerAddresses;
import io.quorate.node.status.CounterValues;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.raft.Raft;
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
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Checks each frame from another member and passes its message on: to Raft, or to the forwarded
 * requests. Frames that are damaged, belong to another cluster or come from an unknown member are
 * dropped and counted.
 */
final class MessageReceiver implements FrameHandler {
    private final Raft raft;
    private final RequestDispatcher requests;
    private final ForwardedRequests forwarded;
    private final CounterValues counters;
    private final long clusterId;
    private final PeerAddresses peers;
    private final Int2ObjectHashMap<Message> flyweights = new Int2ObjectHashMap<>();     // by type

    MessageReceiver(final NodeDescription node, final Raft raft, final PeerAddresses peers,
            final RequestDispatcher requests, final ForwardedRequests forwarded) {
        this.peers = peers;
        this.raft = raft;
        this.requests = requests;
        this.forwarded = forwarded;
        counters = node.counters().values();
        clusterId = node.config().clusterId();
        List.of(new RequestVote(), new VoteReply(), new AppendEntries(), new AppendReply(),
                new InstallSnapshot(), new SnapshotReply(), new ReadRequest(), new ReadReply(),
                new TimeoutNow(), new Check(), new CheckReply(), new AddressReport(),
                new ClientRequest(), new ClientReply())
                .forEach(message -> flyweights.put(message.type(), message));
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
        } else if (peers.passesOn(message)) {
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
