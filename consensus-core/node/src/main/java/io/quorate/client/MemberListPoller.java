package io.quorate.client;

import io.quorate.port.ClientTransport;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.LeaderNotice;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Asks each member for the members, every {@value #PERIOD_MS} ms and soon after another leader was
 * named. That keeps {@link KnownMembers} up to date, and shows at which address a member answers.
 * It also keeps every connection open: transports connect when something is sent, which takes
 * longer than an election. And it makes each member send {@linkplain LeaderNotice notices} of new
 * leaders. For one thread.
 */
final class MemberListPoller {
    private static final int PERIOD_MS = 2_000;
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
    /** Short-lived clients, such as the command line, connect only to the members they need. */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int POLLS_PER_LOOK = 16;        // at the clock
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final ClientTransport transport;
    private final KnownMembers members;
    private final long responseNs;
    private final NanoClock clock;
    private final ClientRequest request = ClientRequest.allocated();
    private final IntHashSet due = new IntHashSet();     // members that are still to be asked
    private int polls;
    private boolean isBegun;
    private boolean hasPolled;
    private boolean isRoundWanted = true;
    private long roundAtNs;
    private long lookedNs;

    /**
     * Creates it; nothing is sent before {@link #tend}.
     *
     * @param responseNs the silence after which a member's other address is tried
     */
    MemberListPoller(final ClientTransport transport, final long clusterId,
            final KnownMembers members, final long responseNs, final NanoClock clock) {
        this.transport = transport;
        this.members = members;
        this.responseNs = responseNs;
        this.clock = clock;
        request.speaker(clusterId, 0, 0);
        request.kind(ClientRequest.MEMBERS, 0).correlation(LeaderNotice.POLL).session(0).seq(0, 0)
                .body(NOTHING, 0, 0);
    }

    /** Returns whether {@code reply} answers this poller's request for the member list. */
    static boolean isReply(final ClientReply reply) {
        return reply.correlation() == LeaderNotice.POLL;
    }

    /** Polls a member at once, as its new process knows nothing of this client. */
    void askNow(final int member) {
        due.add(member);
    }

    /** Schedules a poll of all members after a short delay, which leaves a failover undisturbed. */
    void askSoon() {
        isRoundWanted = true;
    }

    /**
     * Sends the requests for the member list that are due. Call it after every poll, once a
     * member has answered.
     *
     * @param cluster its identity; 0 while a new cluster has none, and then only members that have
     *                answered are asked, as another cluster must not be the first to name its own
     */
    void tend(final long cluster) {
        if (++polls % POLLS_PER_LOOK != 0) {
            return;
        }
        final long nowNs = clock.nanoTime();
        final long pauseNs = isBegun && nowNs - lookedNs > responseNs / 2 ? nowNs - lookedNs : 0;
        lookedNs = nowNs;
        final boolean isRound = beginsRound(nowNs);
        request.cluster(cluster, cluster != 0);
        for (int i = 0; i < members.all.size(); i++) {
            final KnownMember member = members.all.get(i);
            if (cluster == 0 && !member.hasEverAnswered()) {
                due.add(member.id);
                continue;
            }
            member.onPause(pauseNs);
            final boolean hasMoved = member.tryOtherAddress(nowNs, responseNs);
            if (hasMoved) {
                members.publish();
            }
            if (hasMoved || isRound) {
                due.add(member.id);              // at the next look, when the transport knows
            } else if (hasPolled && !transport.connect(member.id)) {
                member.onAsked(nowNs);
                due.add(member.id);              // a new connection gets no notice without a poll
            } else if (due.contains(member.id) || member.isPollOverdue(nowNs, DELAY_NS)) {
                ask(member, nowNs);
            }
        }
    }

    private boolean beginsRound(final long nowNs) {
        if (isRoundWanted && (!isBegun || roundAtNs - nowNs > DELAY_NS)) {
            roundAtNs = nowNs + DELAY_NS;
        }
        isBegun = true;
        isRoundWanted = false;
        if (nowNs - roundAtNs < 0) {
            return false;
        }
        roundAtNs = nowNs + PERIOD_NS;
        hasPolled = true;
        return true;
    }

    private void ask(final KnownMember member, final long nowNs) {
        member.onAsked(nowNs);
        if (transport.send(member.id, request, NOTHING, 0, 0)) {
            due.remove(member.id);
            member.onPolled(nowNs);
        }
    }
}
