package io.quorate.node.requests;

import io.quorate.node.NodeCounter;
import io.quorate.node.counters.CounterValues;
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
    private int[] peers = {};
    private Liveness links = Liveness.NONE;
    private Predicate<Message> filter = message -> true;
    private final RequestVote requestVote = new RequestVote();
    private final VoteReply voteReply = new VoteReply();
    private final AppendEntries appendEntries = new AppendEntries();
    private final AppendReply appendReply = new AppendReply();
    private final InstallSnapshot installSnapshot = new InstallSnapshot();
    private final SnapshotReply snapshotReply = new SnapshotReply();
    private final ReadRequest readRequest = new ReadRequest();
    private final ReadReply readReply = new ReadReply();
    private final TimeoutNow timeoutNow = new TimeoutNow();
    private final Check check = new Check();
    private final CheckReply checkReply = new CheckReply();
    private final AddressReport addressReport = new AddressReport();
    private final ClientRequest clientRequest = new ClientRequest();
    private final ClientReply clientReply = new ClientReply();

    public MessageReceiver(final RaftConfig config, final Raft raft,
            final RequestDispatcher requests,
            final ForwardedRequests forwarded, final CounterValues counters) {
        this.raft = raft;
        this.requests = requests;
        this.forwarded = forwarded;
        this.counters = counters;
        clusterId = config.clusterId();
    }

    /** Sets the liveness links, which are informed of each message from a member. */
    public void watchProcesses(final Liveness next) {
        links = next;
    }

    /** Sets the members whose messages are accepted. */
    public void peers(final List<Peer> next) {
        peers = next.stream().mapToInt(Peer::id).toArray();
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
        final Message message = flyweight(Message.typeOf(buffer, offset));
        if (message == null) {
            counters.increment(NodeCounter.MALFORMED);
            return;
        }
        message.wrap(buffer, offset, length);
        if (!isKnown(message.from())) {
            counters.increment(NodeCounter.UNKNOWN_MEMBER);
        } else if (filter.test(message) && message != addressReport) {
            links.onHeard(message.from());
            receive(message);
        }
    }

    private Message flyweight(final int type) {
        return switch (type) {
            case MessageType.REQUEST_VOTE -> requestVote;
            case MessageType.VOTE_REPLY -> voteReply;
            case MessageType.APPEND_ENTRIES -> appendEntries;
            case MessageType.APPEND_REPLY -> appendReply;
            case MessageType.INSTALL_SNAPSHOT -> installSnapshot;
            case MessageType.SNAPSHOT_REPLY -> snapshotReply;
            case MessageType.READ_REQUEST -> readRequest;
            case MessageType.READ_REPLY -> readReply;
            case MessageType.TIMEOUT_NOW -> timeoutNow;
            case MessageType.CHECK -> check;
            case MessageType.CHECK_REPLY -> checkReply;
            case MessageType.ADDRESS_REPORT -> addressReport;
            case MessageType.CLIENT_REQUEST -> clientRequest;
            case MessageType.CLIENT_REPLY -> clientReply;
            default -> null;
        };
    }

    private void receive(final Message message) {
        switch (message.type()) {
            case MessageType.CLIENT_REQUEST -> requests.onForwarded(clientRequest);
            case MessageType.CLIENT_REPLY -> forwarded.onReply(clientReply);
            default -> raft.hear(message);
        }
    }

    private boolean isKnown(final int id) {
        for (final int peer : peers) {
            if (peer == id) {
                return true;
            }
        }
        return false;
    }
}
