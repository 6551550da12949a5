package io.quorate.client;

import io.quorate.internal.frames.History;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.port.ClientTransport;
import io.quorate.raft.Configuration;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a {@link MemberTable} up to date. It asks each member for the members, every
 * {@value #PERIOD_MS} ms and soon after another leader was named, which also shows at which address
 * a member answers. That keeps every connection open: transports connect when something is sent,
 * which takes longer than an election. And it makes each member send {@linkplain LeaderNotice
 * notices} of new leaders. For one thread.
 */
final class MemberListPoller {
    private static final int PERIOD_MS = 2_000;
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
    /** Short-lived clients, such as the command line, connect only to the members they need. */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int DOUBLINGS_MAX = 2;
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** See {@link Channel#voterCount} and {@link Channel#listOfEmptyMember}. */
    volatile int voterCount;
    volatile Configuration ofEmptyMember;
    private final ClientTransport transport;
    private final MemberTable members;
    private final long responseNs;
    private final Learning learning;
    private final ClientRequest request = ClientRequest.allocated();
    private long configurationIndex;
    private long tendedNs;

    /** What a client may learn of the members. */
    enum Learning {
        /** It stays with the members and addresses that it was given. */
        NOTHING,
        FROM_LOG,
        /** It enters by a tunnel or a balancer, and may know no member at all. */
        FROM_LOG_OR_FILE
    }

    MemberListPoller(final ClientTransport transport, final ClientSettings settings,
            final MemberTable members, final Learning learning) {
        this.transport = transport;
        this.members = members;
        this.learning = learning;
        responseNs = settings.responseNs();
        request.speaker(settings.clusterId(), 0, 0);
        request.kind(ClientRequest.MEMBERS, LeaderNotice.ALSO_BUSY).correlation(LeaderNotice.POLL)
                .session(0).seq(0, 0)
                .body(NOTHING, 0, 0);
    }

    // ---- asking ---------------------------------------------------------------------------------

    /** Puts off the first polls, which become possible with the first answer. */
    void begin() {
        tendedNs = members.nowNs;
        members.all.forEach(member -> member.pollDueNs = members.nowNs + DELAY_NS);
    }

    void askNow(final KnownMember member) {
        member.pollDueNs = members.nowNs;
    }

    /** Polls all members after a short delay, which leaves a failover undisturbed. */
    void askSoon() {
        for (int i = 0; i < members.all.size(); i++) {
            final KnownMember member = members.all.get(i);
            if (member.pollDueNs - members.nowNs > DELAY_NS) {
                member.pollDueNs = members.nowNs + DELAY_NS;
            }
        }
    }

    /**
     * Sends the polls that are due. Call it in each cycle, once a member has answered.
     *
     * @param isChoosing whether the {@link ClusterChoice} waits for answers. Otherwise, while a new
     *                   cluster has no identity, only members that have answered are asked, as
     *                   another cluster must not be the first to name its own
     */
    void tend(final History believed, final boolean isChoosing) {
        request.history(believed, believed.cluster() != 0);
        final long cycleNs = members.nowNs - tendedNs;
        tendedNs = members.nowNs;
        for (int i = 0; i < members.all.size(); i++) {
            final KnownMember member = members.all.get(i);
            member.askedNs += cycleNs > responseNs / 2 ? cycleNs : 0;    // this client was paused
            if (isAddressOverdue(member)) {
                member.tryOtherAddress();
                members.publish();
                askNow(member);                  // in the next cycle, when the transport knows
            } else if (members.nowNs - member.pollDueNs >= 0
                    && (isChoosing || believed.cluster() != 0 || member.incarnation != 0)) {
                poll(member);
            }
        }
    }

    /** The timeout doubles after both were tried, as a connection may be slow to open. */
    private boolean isAddressOverdue(final KnownMember member) {
        return member.isAsked && member.hasTwoAddresses() && members.nowNs - member.askedNs
                > responseNs << Math.min(member.failedTries / 2, DOUBLINGS_MAX);
    }

    /** Polls a member that has never answered, if that is due. */
    void pollFirst(final KnownMember member) {
        if (!member.isAsked || members.nowNs - member.pollDueNs >= 0
                || !member.isPollSent && transport.connect(member.id)) {
            poll(member);
        }
    }

    /** A poll without an answer is repeated, ever more seldom. */
    private void poll(final KnownMember member) {
        if (!member.isAsked) {
            member.isAsked = true;
            member.isAnswering = false;
            member.askedNs = members.nowNs;
        }
        member.isPollSent =
                transport.connect(member.id) && transport.send(member.id, request, NOTHING, 0, 0);
        member.pollDueNs = members.nowNs + (member.isPollSent
                ? Math.min(PERIOD_NS, DELAY_NS + members.nowNs - member.askedNs) : CONNECTING_NS);
    }

    // ---- learning -------------------------------------------------------------------------------

    /**
     * Handles the reply to a poll. A follower's list counts only if it is newer. The leader's list
     * also counts if it is older, as the newer entry may have been truncated.
     */
    void onMembers(final KnownMember from, final ClientReply reply) {
        from.pollDueNs = members.nowNs + PERIOD_NS;
        final boolean isNews = reply.index() > configurationIndex
                || reply.index() != configurationIndex && reply.leaderId() == from.id;
        from.isEmpty = reply.outcome() == Outcome.NOT_LEADER.code();
        if (from.isEmpty) {
            onEmptyMember(reply);
        } else if (isNews && reply.index() > 0 && reply.outcome() == Outcome.ANSWERED.code()) {
            configurationIndex = reply.index();
            final Configuration newest = configurationIn(reply);
            voterCount = votersOf(newest);
            if (learning != Learning.NOTHING) {
                follow(newest, reply.leaderId() == 0);
            }
        }
    }

    /** The list of a member without a leader may be so old that one of its observers leads. */
    private void follow(final Configuration configuration, final boolean isLeaderless) {
        members.all.removeIf(
                known -> known.given == null && configuration.member(known.id) == null);
        for (final Configuration.Member member : configuration.members()) {
            if (member.isVoter() || isLeaderless || members.find(member.id()) != null) {
                members.learn(member.id(), member.address());
            }
        }
        members.publish();
    }

    /** The members of a file are better than a guess, until a log replaces them. */
    private void onEmptyMember(final ClientReply refusal) {
        if (learning == Learning.FROM_LOG_OR_FILE && !isComplete() && refusal.leaderId() == 0
                && refusal.bodyLength() > 0) {
            ofEmptyMember = configurationIn(refusal);
            ofEmptyMember.members().forEach(member -> members.learn(member.id(), member.address()));
            members.publish();
        }
    }

    static Configuration configurationIn(final ClientReply reply) {
        return Configuration.decode(reply.buffer(), ClientReply.bodyOffset(), reply.bodyLength());
    }

    static int votersOf(final Configuration configuration) {
        return (int) configuration.members().stream().filter(Configuration.Member::isVoter).count();
    }

    /** Learns the leader's address from a refusal, unless it is already known from the log. */
    void onRefusal(final ClientReply reply) {
        final KnownMember leader = members.find(reply.leaderId());
        if (learning != Learning.NOTHING && reply.leaderId() > 0 && reply.bodyLength() > 0
                && (leader == null || leader.inLog == null)) {
            members.learn(reply.leaderId(), reply.buffer().getStringWithoutLengthUtf8(
                    ClientReply.bodyOffset(), reply.bodyLength()));
            members.publish();
        }
    }

    /** Learns of a member that answers at another's address, so that its next answer counts. */
    void onStranger(final KnownMember sender) {
        final Configuration.Member listed = sender.list.member(sender.id);
        if (learning != Learning.NOTHING && listed != null && members.find(sender.id) == null) {
            members.learn(sender.id, listed.address());
            members.publish();
        }
    }

    /** Learns of a member that the transport reaches without an address; 0 for none. */
    void onUnlisted(final int id) {
        if (id != 0 && learning != Learning.NOTHING && members.find(id) == null) {
            members.learn(id, "");
            members.publish();
        }
    }

    /** Lets the next list count, however old it is, because the last one was another cluster's. */
    void onOtherCluster() {
        configurationIndex = 0;
        askSoon();
    }

    /** Whether a member has sent its list, or none is wanted. */
    boolean isComplete() {
        return learning == Learning.NOTHING || configurationIndex > 0;
    }
}
