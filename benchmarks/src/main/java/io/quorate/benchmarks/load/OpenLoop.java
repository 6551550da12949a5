package io.quorate.benchmarks.load;

import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.agrona.collections.LongArrayList;

/**
 * Issues numbered requests by a fixed schedule, whatever became of earlier ones. A request that the
 * sender has no room for waits here, and its time runs from when it was due: so a stall delays as
 * many requests as it would in production. Times are of the caller's clock, real or virtual.
 *
 * <p>It keeps the answers that it is told of. Without those it allocates only when the rate is set.
 * Not thread-safe.
 */
public final class OpenLoop {
    /** A part of the schedule with one rate: from that request on, which is due at that time. */
    private record Part(long first, long dueNs, double intervalNs, Part before) {
    }

    private final LongPredicate sender;
    private final LongArrayList answeredNs = new LongArrayList();
    private final List<Outcome> outcomes = new ArrayList<>();
    private Part part;
    private long first;                                  // since the last start
    private long issued;
    private long offered;
    private long answered;
    private boolean isIssuing;

    /** A loop that is stopped. The sender gets each number, and returns false if it has no room. */
    public OpenLoop(final LongPredicate sender) {
        this.sender = sender;
    }

    /**
     * Starts a new schedule and forgets all answers; request numbers continue. No request may be
     * outstanding.
     */
    public void start(final long firstDueNs, final int perSecond) {
        part = new Part(issued, firstDueNs, 1e9 / perSecond, null);
        first = issued;
        answeredNs.clear();
        outcomes.clear();
        isIssuing = true;
    }

    /** Changes the rate, from the next request on. */
    public void rate(final int perSecond) {
        part = new Part(issued, dueNs(issued), 1e9 / perSecond, part);
    }

    /** Stops issuing requests; those already issued are still offered. */
    public void stop() {
        isIssuing = false;
    }

    /** Issues and offers what is due; returns how many requests were issued. */
    public int step(final long nowNs) {
        final long before = issued;
        issue(nowNs, Long.MAX_VALUE);
        offer();
        return (int) (issued - before);
    }

    /** Issues the requests that are due by {@code untilNs} and numbered below {@code limit}. */
    void issue(final long untilNs, final long limit) {
        while (isIssuing && issued < limit && dueNs(issued) - untilNs <= 0) {
            issued++;
        }
    }

    /** Offers the issued requests in their order, until the sender has no room. */
    void offer() {
        while (offered < issued && sender.test(offered)) {
            offered++;
        }
    }

    /** When a request of this schedule is due. */
    public long dueNs(final long number) {
        Part of = part;
        while (number < of.first) {
            of = of.before;
        }
        return of.dueNs + (long) ((number - of.first) * of.intervalNs);
    }

    /** How many requests were ever issued, which is the number of the next. */
    public long issued() {
        return issued;
    }

    /** How many requests the sender has ever taken. */
    long offered() {
        return offered;
    }

    /** The numbers of the requests since the last start. */
    public LongStream requests() {
        return LongStream.range(first, issued);
    }

    /** Records the outcome of a request and the time of its answer. */
    public void onAnswer(final long number, final Outcome outcome, final long nowNs) {
        while (outcomes.size() <= number - first) {
            outcomes.add(null);
            answeredNs.addLong(0);
        }
        outcomes.set((int) (number - first), outcome);
        answeredNs.setLong((int) (number - first), nowNs);
        answered++;
    }

    /** How many requests were issued and have no answer yet. */
    public long unanswered() {
        return issued - answered;
    }

    /** The outcome of a request; null while there is none. */
    public Outcome outcome(final long number) {
        return number - first < outcomes.size() ? outcomes.get((int) (number - first)) : null;
    }

    /** Whether a request was answered as committed. */
    public boolean isCommitted(final long number) {
        return outcome(number) == Outcome.COMMITTED;
    }

    /** When a request was answered, with any outcome; {@code otherwiseNs} if it was not. */
    public long answeredNs(final long number, final long otherwiseNs) {
        return outcome(number) == null ? otherwiseNs : answeredNs.getLong((int) (number - first));
    }

    /**
     * Returns the nanoseconds from {@code fromNs} to the first commit; -1 if there is none. Counts
     * only requests that match {@code some} and were due at or after {@code fromNs}.
     */
    public long firstCommitAfterNs(final long fromNs, final LongPredicate some) {
        return requests().filter(some).filter(i -> dueNs(i) - fromNs >= 0 && isCommitted(i))
                .map(i -> answeredNs(i, 0) - fromNs).min().orElse(-1);
    }
}
