package io.quorate.internal.node.replies;

import io.quorate.internal.messages.LeaderNotice;
import io.quorate.internal.raft.Raft;
import io.quorate.node.Outcome;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;

/**
 * Sends this member's clients a {@link LeaderNotice} for each new leader, so that none waits for
 * the old one. Followers do it too, for clients that have no connection to the leader. A client
 * that has not polled for 10 to 20 seconds is forgotten.
 *
 * <p>It also tells them when this member is busy, so that they wait instead of asking another.
 */
public final class LeaderAnnouncer {
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long BUSY_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long NS_PER_NOTICE = TimeUnit.MICROSECONDS.toNanos(25);

    private final Raft raft;
    private final ResponseRouter router;
    private final OutgoingReply notice = new OutgoingReply();
    private LongHashSet clients = new LongHashSet();     // that have polled in this period
    private LongHashSet earlier = new LongHashSet();     // only in the one before
    private final LongHashSet patient = new LongHashSet();       // that know the notice BUSY
    private final LocalSubmitters submitters;
    private long announcedTerm;
    private long busyNs;
    private long periodNs;

    public LeaderAnnouncer(final Raft raft, final ResponseRouter router,
            final LocalSubmitters submitters, final long nowNs) {
        this.submitters = submitters;
        busyNs = nowNs;
        this.raft = raft;
        this.router = router;
        periodNs = nowNs;
    }

    /** Notes a client that asks for notices. One that is new here is told the present leader. */
    public void onAdminRequest(final IncomingRequest request) {
        if (request.kind != ClientRequest.MEMBERS || request.correlation != LeaderNotice.POLL
                || !RequesterIds.isClient(request.requester)) {
            return;
        }
        if (request.level == LeaderNotice.ALSO_BUSY) {
            patient.add(request.requester);
        }
        if (clients.add(request.requester) && !earlier.remove(request.requester)
                && raft.status().reachableLeader() != 0) {
            tell(request.requester);
        }
    }

    public void onCycle(final long nowNs) {
        if (raft.term() != announcedTerm && raft.leaderId() != 0) {
            announcedTerm = raft.term();
            tellAll(clients);
            tellAll(earlier);
        }
        if (nowNs - periodNs > PERIOD_NS) {
            periodNs = nowNs;
            final LongHashSet forgotten = earlier;
            patient.removeAll(forgotten);
            forgotten.clear();
            earlier = clients;
            clients = forgotten;
        }
    }

    /**
     * Sends the notices BUSY that are due, as the state machine keeps requests waiting.
     *
     * @param requester whose query it is running, or {@link RequesterIds#NOBODY}
     */
    public void onBusy(final long requester, final long correlation, final long nowNs) {
        if (nowNs - busyNs < Math.max(BUSY_EVERY_NS, patient.size() * NS_PER_NOTICE)) {
            return;
        }
        busyNs = nowNs;
        final boolean isLeader = raft.role() == Role.LEADER;
        submitters.onBusy(isLeader, requester, correlation);
        final LongHashSet.LongIterator each = patient.iterator();
        while (each.hasNext()) {
            final long client = each.nextValue();
            if (isLeader || client == requester) {
                notice.set(Outcome.ANSWERED).index = client == requester ? correlation : 0;
                router.send(client, LeaderNotice.BUSY, raft.leaderId(), notice);
            }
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
