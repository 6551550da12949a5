package io.quorate.internal.raft;

import io.quorate.internal.messages.ReadRequest;
import io.quorate.port.Outbound;

/**
 * Asks the leader for a read index, for the reads that arrive at a follower (thesis §6.4). One
 * request is in flight at a time, and covers all reads that arrived before it was sent. A lost
 * request is sent again with the same number.
 * <pre>
 *     answered           sent            next
 *   -----+-----------------+---------------+-----> request numbers
 *        |    in flight    |  not sent yet |
 * </pre>
 */
final class ReadIndexRequester {
    private final RaftState state;
    private final ReadRequest request;
    private final long retryNs;
    private long answered;
    private long sent;
    private long next;
    private long lastWithoutLease; // the last request that a lease does not suffice for
    private long sentNs;           // when the newest request was first sent
    private long retryAtNs;

    ReadIndexRequester(final RaftState state) {
        this.state = state;
        request = state.fromSelf(ReadRequest.allocated());
        retryNs = state.config.heartbeatNs();
        answered = state.incarnation.firstRequestNumber();
        sent = answered;
        next = answered;
    }

    /** Drops all requests, because they were sent to another leader or in another term. */
    void cancel() {
        sent = Math.max(sent, next);
        next = sent;
        answered = sent;
        lastWithoutLease = answered;
    }

    /**
     * Registers a new read, and returns the number of the read index request that will cover it.
     */
    long join(final boolean byLease) {
        next = sent + 1;
        lastWithoutLease = byLease ? lastWithoutLease : next;
        return next;
    }

    /** Whether a reply answers the request in flight, which then counts as answered. */
    boolean onReply(final long number) {
        final boolean isAnswered = number == sent && answered < sent;
        answered = isAnswered ? sent : answered;
        return isAnswered;
    }

    /** Returns the time at which the most recently answered request was first sent. */
    long sentNs() {
        return sentNs;
    }

    private boolean isInFlight() {
        return sent > answered;
    }

    int emit(final Outbound outbound) {
        final boolean isDue = isInFlight() ? state.nowNs() - retryAtNs >= 0 : next > sent;
        if (!isDue || state.leaderId() == 0) {
            return 0;
        }
        final long number = isInFlight() ? sent : next;
        request.term(state.term()).number(number).byLease(lastWithoutLease <= answered);
        if (!outbound.send(state.leaderId(), request)) {
            return 0;
        }
        sentNs = number > sent ? state.nowNs() : sentNs;
        retryAtNs = state.nowNs() + retryNs;
        sent = number;
        return 1;
    }

    /** Returns when to resend an unanswered request, or {@code otherwiseNs} if that is earlier. */
    long nextDueNs(final long otherwiseNs) {
        return isInFlight() && retryAtNs - otherwiseNs < 0 ? retryAtNs : otherwiseNs;
    }
}
