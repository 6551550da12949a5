package io.quorate.client;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.frames.History;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.internal.node.member.Destination;
import io.quorate.node.Outcome;
import io.quorate.port.ClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.security.Keyring;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Connects a client to the members over a network, and writes what it sees of them into the
 * client's {@link MemberTable}. It drops what is not a valid reply of this cluster.
 *
 * <p>A new client polls a member before its first request, which could take effect in the wrong
 * cluster. If that one answer does not decide the {@link ClusterChoice}, it polls all members, and
 * sends and believes nothing else meanwhile. Later it changes only to a history that replaces its
 * own.
 */
final class NetworkChannel implements Channel {
    private static final int LIMIT = 256;
    private static final int RUN_MAX = 64 << 10;

    final MemberTable members;
    private final ClientTransport transport;
    private final Liveness links;
    private final Runnable endKeyWatch;
    private final Liveness.LostHandler onLost = this::onLost;
    private final ClientSettings settings;
    private final MemberListPoller poller;
    private final ClientReplies replies = new ClientReplies();
    private final ClientReply reply = new ClientReply();
    private final Transport.FrameHandler onFrame = this::onFrame;
    private Map<Integer, String> connected;      // the members that the transport knows
    private ReplyHandler handler;
    private int leader;                          // the newest that was named; 0 before the first
    private long change = LeaderNotice.POLL;     // the correlation of the newest change of members
    private boolean hasAnswer;
    private boolean isChoosing;                  // a member has named a cluster, but not decided

    /**
     * Creates a channel that keeps a connection to each member.
     *
     * @param keyring its list of keys is kept up to date until the channel is closed
     */
    NetworkChannel(final ClientTransport transport, final Liveness links, final Keyring keyring,
            final ClientSettings settings, final Learning learning, final long nowNs) {
        this.transport = transport;
        this.links = links;
        this.settings = settings;
        members = new MemberTable(settings, this, nowNs);
        connected = members.addresses();
        poller = new MemberListPoller(transport, settings, members, learning);
        links.wakeBy(transport::wake);
        endKeyWatch = keyring.watch((_, _) -> null);
    }

    /**
     * Sends a request to a member. A request that cannot be retried is held back, by returning
     * false, until the member's address is confirmed.
     */
    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        if (isSentOnce(request.kind()) && members.find(member).hasTwoAddresses()
                && !isAnswering(member) || !mayAsk(members.find(member))) {
            return false;
        }
        if (request.kind() == ClientRequest.CHANGE) {
            change = request.correlation();
        }
        request.history(believed(), believed().cluster() != 0);
        return transport.send(member, request, body, offset, length);
    }

    private History believed() {
        final History believed = members.choice.believed();
        return believed == null ? History.UNKNOWN : believed;
    }

    /** Until there is a choice, only a member without an identity gets more than a poll. */
    private boolean mayAsk(final KnownMember member) {
        if (members.choice.believed() != null || settings.members().size() < 2) {
            return true;
        } else if (!isChoosing && member.messages == 0) {
            poller.pollFirst(member);
        }
        return !isChoosing && member.messages > 0;
    }

    private static boolean isSentOnce(final int kind) {
        return kind == ClientRequest.CHANGE || kind == ClientRequest.TRANSFER
                || kind == ClientRequest.SKIP;
    }

    @Override
    public int poll(final ReplyHandler replyHandler) {
        handler = replyHandler;
        final int work = transport.poll(onFrame, LIMIT) + links.poll(onLost);
        noticeBreaks();
        poller.onUnlisted(transport.unlistedMember());
        followMembers();
        if (hasAnswer) {
            poller.tend(believed(), isChoosing);
            followMembers();
        }
        if (isChoosing) {
            chooseAgain();
        }
        return work;
    }

    /** A member that has fallen silent no longer counts, so that stopping it ends a conflict. */
    private void chooseAgain() {
        for (final KnownMember member : members.all) {
            member.isRefusing = transport.isRefusedBy(member.id);
            if (member.isAsked && members.nowNs - member.askedNs > settings.responseNs()) {
                member.history = null;
            }
        }
        choose();
    }

    private void choose() {
        members.choice = ClusterChoice.of(members, settings);
        final boolean wasChoosing = isChoosing;
        isChoosing = members.choice.believed() == null;
        if (isChoosing && !wasChoosing) {
            members.all.forEach(poller::askNow);
        } else if (wasChoosing && !isChoosing) {
            members.all.forEach(member -> member.hasLostRequests = true);
            onBelieved();
        }
    }

    private void onBelieved() {
        poller.onOtherCluster();
        for (final KnownMember member : members.all) {
            member.hasTurnedAway = members.relationOf(member) != History.Relation.SAME;
            members.onAlive(member.id);
        }
    }

    private void onLost(final int id) {
        final KnownMember member = members.find(id);
        if (member != null) {
            member.hasEnded = true;
        }
    }

    private void noticeBreaks() {
        for (int i = 0; i < members.all.size(); i++) {
            final KnownMember member = members.all.get(i);
            final int breaks = transport.breaksOf(member.id);
            if (breaks != member.breaks) {
                member.breaks = breaks;
                member.isAnswering = false;
                onForgottenBy(member);
            }
        }
    }

    /** A member forgets a client with its connection, just as it does when it restarts. */
    private void onForgottenBy(final KnownMember member) {
        member.hasLostRequests = true;
        poller.askNow(member);
    }

    /** Tells transport and links of members that are new, have moved or have left. */
    @SuppressWarnings("ReferenceEquality")
    private void followMembers() {
        if (members.addresses() != connected) {
            connected = members.addresses();
            final List<Peer> peers = new ArrayList<>();
            connected.forEach((id, address) -> peers.add(new Peer(id, address)));
            transport.members(peers);
            links.peers(peers);
            poller.askSoon();
        }
    }

    // ---- replies --------------------------------------------------------------------------------

    private void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (Message.validate(buffer, offset, length, settings.clusterId()) != Message.Validity.SOUND
                || Message.typeOf(buffer, offset) != MessageType.CLIENT_REPLIES) {
            return;
        }
        replies.wrap(buffer, offset, length);
        final KnownMember known = members.find(replies.from());
        // A member that has left, or that answers in another's place, has no row to keep.
        final KnownMember sender = known != null ? known : new KnownMember(replies.from(), "", "");
        if (!replies.isSound() || !replies.has(replies.first())) {
            return;
        }
        if (replies.isIdentityCommitted()
                && (sender.history == null || !replies.has(sender.history))) {
            sender.history = replies.history();
        } else if (!replies.isIdentityCommitted()) {
            sender.history = null;
        }
        if (members.choice.believed() == null) {
            onMessage(sender);
            onFirstAnswers(sender);
        }
        if (isChoosing || !isOwn(sender)) {
            return;
        }
        onMessage(sender);
        for (int at = replies.first(); replies.has(at); at = replies.next(at)) {
            for (int nth = 0; nth < replies.count(at); nth++) {
                replies.read(at, nth, reply);
                onReply(sender);
            }
        }
    }

    /**
     * Takes a message into the choice. There is none to make with one address, or if a new cluster
     * has served this client before it had an identity.
     */
    private void onFirstAnswers(final KnownMember sender) {
        if (sender.history == null) {
            return;
        } else if (!isChoosing && (leader != 0 || settings.members().size() < 2)) {
            members.choice = new ClusterChoice(sender.history, null);
            return;
        }
        replies.read(replies.first(), 0, reply);
        if (reply.correlation() == LeaderNotice.POLL
                && reply.outcome() == Outcome.ANSWERED.code()) {
            sender.list = MemberListPoller.configurationIn(reply);
            poller.onStranger(sender);
        }
        choose();
    }

    /** Whether a member speaks for the believed history, or for one that replaces it. */
    private boolean isOwn(final KnownMember sender) {
        if (members.relationOf(sender) == History.Relation.REPLACES) {
            members.choice = new ClusterChoice(sender.history, null);
            onBelieved();
        }
        sender.hasTurnedAway = members.relationOf(sender) != History.Relation.SAME;
        return !sender.hasTurnedAway;
    }

    private void onMessage(final KnownMember sender) {
        if (!hasAnswer) {
            hasAnswer = true;
            poller.begin();
        }
        sender.onMessage();
        if (links.onHeard(sender.id)) {
            sender.hasEnded = false;
        }
        if (sender.incarnation != 0 && sender.incarnation != replies.incarnation()) {
            onForgottenBy(sender);
        }
        sender.incarnation = replies.incarnation();
    }

    private void onReply(final KnownMember sender) {
        if (reply.leaderId() != leader && reply.leaderId() != 0) {
            leader = reply.leaderId();
            poller.askSoon();
        }
        if (reply.correlation() == LeaderNotice.POLL) {
            poller.onMembers(sender, reply);
            return;
        }
        if (reply.correlation() == change) {
            poller.askNow(sender);               // it may be stopped next, as the only one known
        }
        if (reply.correlation() == LeaderNotice.CORRELATION && !isAnswering(reply.leaderId())) {
            reply.outcome(reply.outcome(), sender.id);           // which forwards, or refers to it
        }
        if (reply.correlation() == LeaderNotice.BUSY && reply.leaderId() != sender.id) {
            reply.outcome(reply.outcome(), 0);                   // so it names only a busy leader
        }
        if (reply.outcome() == Outcome.NOT_LEADER.code()) {
            poller.onRefusal(reply);
        }
        handler.onReply(reply);
    }

    private boolean isAnswering(final int id) {
        final KnownMember member = members.find(id);
        return member != null && member.isAnswering;
    }

    // ---- what the client asks -------------------------------------------------------------------

    /**
     * Returns whether the member's process has ended. After a restart it still returns true once,
     * as requests to the old process are lost. It also does once for each reply of another cluster.
     */
    @Override
    public boolean isGone(final int id) {
        final KnownMember member = members.find(id);
        final boolean isGone = member.hasEnded || member.hasTurnedAway;
        member.hasTurnedAway = false;
        member.hasEnded = member.hasEnded && !links.isWatching(id);
        return isGone;
    }

    /** Also reports a restart, which means the same to a client. */
    @Override
    public boolean hasDisconnected(final int id) {
        final KnownMember member = members.find(id);
        final boolean hasLost = member.hasLostRequests;
        member.hasLostRequests = false;
        return hasLost;
    }

    @Override
    public void forgetRestart(final int id) {
        final KnownMember member = members.find(id);
        member.hasLostRequests = false;
        member.hasEnded = member.hasEnded && !links.isWatching(id);
    }

    @Override
    public boolean learnMembers(final int from) {
        final KnownMember member = members.find(from);
        if (!poller.isComplete() && member != null && !member.isAsked) {
            poller.askNow(member);
        }
        return poller.isComplete();
    }

    @Override
    public long messagesFrom(final int id) {
        final KnownMember member = members.find(id);
        return member == null ? 0 : member.messages;
    }

    @Override
    public Map<Integer, String> members() {
        return members.addresses();
    }

    @Override
    public int voterCount() {
        return poller.voterCount;
    }

    @Override
    public Configuration listOfEmptyMember() {
        return poller.ofEmptyMember;
    }

    /** Any thread: the members to which calls can go. */
    Destination destination() {
        return new Destination(settings.clusterId(), believed().cluster(), members());
    }

    // ---- the transport --------------------------------------------------------------------------

    @Override
    public boolean connect(final int member) {
        return transport.connect(member);
    }

    @Override
    public long arrivingNs(final int member) {
        return transport.arrivingNs(member);
    }

    @Override
    public String routeTo(final String address) {
        return transport.routeTo(address);
    }

    @Override
    public int runCapacity() {
        return Math.min(transport.frameCapacity(), RUN_MAX) - ClientRequest.bodyOffset();
    }

    @Override
    public void flush() {
        transport.flush();
    }

    @Override
    public boolean await(final long timeoutNs) {
        return transport.await(timeoutNs);
    }

    @Override
    public void wake() {
        transport.wake();
    }

    @Override
    public void close() {
        links.close();
        endKeyWatch.run();
        transport.close();
    }
}
