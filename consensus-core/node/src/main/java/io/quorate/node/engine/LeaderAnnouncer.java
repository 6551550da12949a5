package io.quorate.node.engine;

import io.quorate.node.Outcome;
import io.quorate.raft.Raft;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.LeaderNotice;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;

/**
 * Sends this member's clients a {@link LeaderNotice} for each new leader, so that none waits for
 * the old one. Followers do it too, for clients that have no connection to the leader. A client
 * that has not polled for 10 to 20 seconds is forgotten.
 */
final class LeaderAnnouncer {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);

    private final Raft raft;
    private final ResponseRouter router;
    private final OutgoingReply notice = new OutgoingReply();
    private LongHashSet clients = new LongHashSet();     // that have polled in this period
    private LongHashSet earlier = new LongHashSet();     // only in the one before
    private long announcedTerm;
    private long periodNs;

    LeaderAnnouncer(final Raft raft, final ResponseRouter router, final long nowNs) {
        this.raft = raft;
        this.router = router;
        periodNs = nowNs;
    }

    /** Notes a client that asks for notices. One that is new here is told the present leader. */
    void onAdminRequest(final IncomingRequest request) {
        if (request.kind == ClientRequest.MEMBERS && request.correlation == LeaderNotice.POLL
                && RequesterIds.isClient(request.requester) && clients.add(request.requester)
                && !earlier.remove(request.requester) && raft.status().reachableLeader() != 0) {
            tell(request.requester);
        }
    }

    void onCycle(final long nowNs) {
        if (raft.term() != announcedTerm && raft.leaderId() != 0) {
            announcedTerm = raft.term();
            tellAll(clients);
            tellAll(earlier);
        }
        if (nowNs - periodNs > PERIOD_NS) {
            periodNs = nowNs;
            final LongHashSet forgotten = earlier;
            forgotten.clear();
            earlier = clients;
            clients = forgotten;
        }
    }

    private void tellAll(final LongHashSet some) {
        final LongHashSet.LongIterator each = some.iterator();
        while (each.hasNext()) {
            tell(each.nextValue());
        }
    }

    private void tell(final long client) {
        notice.set(Outcome.ANSWERED).index = raft.term();
        router.send(client, LeaderNotice.CORRELATION, raft.leaderId(), notice);
    }
}
