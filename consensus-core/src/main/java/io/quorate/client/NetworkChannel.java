package io.quorate.client;

import io.quorate.client.MemberListPoller.Learning;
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
 * <p>Two clusters may by mistake have the same {@code cluster.id} and share an address. The first
 * that answers is the client's, and stays so once it has named a leader. Until then nothing was
 * executed, so the client changes to a cluster for which most of the members answer. Within its
 * cluster it changes at any time to a history that has replaced the one it knows, and never back.
 */
final class NetworkChannel implements Channel {
    private static final int LIMIT = 256;
    private static final int RUN_MAX = 64 << 10;

    final MemberTable members;
    private final ClientTransport transport;
    private final Liveness links;
    private final Runnable endKeyWatch;
    private final Liveness.LostHandler onLost = this::onLost;
    private final long clusterId;
    private final MemberListPoller poller;
    private final FirstAnswerCheck check;
    private final ClientReplies replies = new ClientReplies();
    private final ClientReply reply = new ClientReply();
    private final Transport.FrameHandler onFrame = this::onFrame;
    private Map<Integer, String> connected;      // the members that the transport knows
    private ReplyHandler handler;
    private volatile long cluster;               // its identity; 0 until a member has told it
    private int recoveries;                      // of its newest history
    private int leader;                          // the newest that was named; 0 before the first
    private long change = LeaderNotice.POLL;     // the correlation of the newest change of members
    private boolean hasAnswer;

    /**
     * Creates a channel that keeps a connection to each member.
     *
     * @param keyring its list of keys is kept up to date until the channel is closed
     */
    NetworkChannel(final ClientTransport transport, final Liveness links, final Keyring keyring,
            final ClientSettings settings, final Learning learning, final long nowNs) {
        this.transport = transport;
        this.links = links;
        clusterId = settings.clusterId();
        members = new MemberTable(settings, this, nowNs);
        connected = members.addresses();
        poller = new MemberListPoller(transport, settings, members, learning);
        check = new FirstAnswerCheck(transport, settings);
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
                && !isAnswering(member) || !check.allows(member, !isSentOnce(request.kind()))) {
            return false;
        }
        if (request.kind() == ClientRequest.CHANGE) {
            change = request.correlation();
        }
        request.cluster(cluster, cluster != 0);
        return transport.send(member, request, body, offset, length);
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
        if (check.isInDoubt()) {
            members.all.forEach(member -> check.ask(member.id));
            if (check.endsDoubt(areAllHeard(), members.nowNs)) {
                members.all.forEach(member -> member.hasLostRequests = true);
            }
        }
        poller.onUnlisted(transport.unlistedMember());
        followMembers();
        if (hasAnswer) {
            poller.tend(cluster);
            followMembers();
        }
        return work;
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
        check.forget(member.id);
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
        if (Message.validate(buffer, offset, length, clusterId) != Message.Validity.SOUND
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
        replies.read(replies.first(), 0, reply);
        if (check.onReply(reply, members.nowNs) && replies.isIdentityCommitted()) {
            adopt(replies.clusterIdentity());
        }
        if (!isOwn(sender)) {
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

    /** Whether the message comes from this client's cluster, which it may decide. */
    private boolean isOwn(final KnownMember sender) {
        if (!replies.isIdentityCommitted()) {
            return true;
        }
        sender.cluster = replies.clusterIdentity();
        if (cluster == 0) {
            cluster = sender.cluster;
        } else if (sender.cluster != cluster && leader == 0 && isOfMostMembers(sender.cluster)) {
            adopt(sender.cluster);
        }
        if (sender.cluster == cluster && replies.recoveries() > recoveries) {
            adopt(cluster);
        }
        sender.isLeftOut = sender.cluster == cluster && replies.recoveries() < recoveries
                && !poller.vouchesFor(sender, replies.recoveries());
        sender.hasTurnedAway = sender.cluster != cluster || sender.isLeftOut;
        return !sender.hasTurnedAway;
    }

    /** Changes to the cluster and the history of the message that is being read. */
    private void adopt(final long identity) {
        recoveries = Math.max(identity == cluster ? recoveries : 0, replies.recoveries());
        cluster = identity;
        poller.onOtherCluster();
        for (final KnownMember member : members.all) {
            member.hasTurnedAway = member.id != replies.from() && leader != 0;
            members.onAlive(member.id);
        }
    }

    private boolean areAllHeard() {
        return members.all.stream().allMatch(member -> member.cluster != 0 || member.messages > 0
                || member.failures > 0 || !check.isPoor() && transport.isRefusedBy(member.id));
    }

    private boolean isOfMostMembers(final long identity) {
        return 2 * members.all.stream().filter(member -> member.cluster == identity).count()
                > members.all.size();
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
        if (check.isInDoubt() || reply.correlation() == FirstAnswerCheck.CORRELATION) {
            return;
        }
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
        check.forget(id);
        member.hasLostRequests = false;
        member.hasEnded = member.hasEnded && !links.isWatching(id);
    }

    @Override
    public int foreignMember() {
        return members.all.stream()
                .filter(member -> member.cluster != 0 && member.cluster != cluster)
                .mapToInt(member -> member.id).findFirst().orElse(0);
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
        return new Destination(clusterId, cluster, members());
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
