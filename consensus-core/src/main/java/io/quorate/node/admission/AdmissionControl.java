package io.quorate.node.admission;

import io.quorate.node.AdmissionLimits;
import io.quorate.node.Breaker;
import io.quorate.node.HeapGauge;
import io.quorate.node.NodeCounter;
import io.quorate.node.Overload;
import io.quorate.node.counters.CounterValues;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Refuses requests that would use too much memory, with one circuit breaker for each resource, as
 * Elasticsearch does. The refusal names the breaker and its numbers.
 * <pre>
 *   request ─► admits ─┬─► taken ─► admitsCommand ─► committing ─► answered
 *                      └─► refusal             └───► refusal
 * </pre>
 * It reads no clock and allocates nothing. Entries of the leader itself, and requests that open,
 * keep or close a session, are counted but never refused.
 */
public final class AdmissionControl {
    /** How long {@link #recent} reports a refusal. */
    public static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);

    private final CounterValues counters;
    private final UncommittedBytes uncommitted;
    private final UnappliedBytes unapplied;
    private final UnsafeBuffer refusal = new UnsafeBuffer(new byte[Overload.LENGTH]);
    private final long inFlightMax;
    private final long uncommittedMax;
    private final long backlogMax;
    private final long totalMax;
    private HeapGauge heap = HeapGauge.none();
    private long inFlightBytes;
    private long uncommittedBytes;
    private long backlogBytes;
    private long trips;
    private long seenTrips;
    private long trippedNs;                              // when the newest of them was seen

    public AdmissionControl(final AdmissionLimits limits, final UncommittedBytes uncommitted,
            final UnappliedBytes unapplied, final CounterValues counters) {
        this.counters = counters;
        this.uncommitted = uncommitted;
        this.unapplied = unapplied;
        inFlightMax = limits.of(Breaker.IN_FLIGHT);
        uncommittedMax = limits.of(Breaker.UNCOMMITTED);
        backlogMax = limits.of(Breaker.BACKLOG);
        totalMax = limits.of(Breaker.TOTAL);
    }

    /** Sets the heap that is checked. By default none is. */
    public void watch(final HeapGauge gauge) {
        heap = gauge;
    }

    /** Whether this node can accept a request of that many bytes. If not, see {@link #refusal}. */
    public boolean admits(final int bytes) {
        return has(Breaker.IN_FLIGHT, inFlightBytes, bytes, inFlightMax)
                && has(Breaker.TOTAL, totalBytes(), bytes, totalMax)
                && has(Breaker.HEAP, heap.usedBytes(), bytes, heap.limitBytes());
    }

    /**
     * Whether this leader can append a command of that many bytes. If not, see {@link #refusal}.
     */
    public boolean admitsCommand(final int bytes) {
        return has(Breaker.UNCOMMITTED, uncommittedBytes, bytes, uncommittedMax)
                && has(Breaker.BACKLOG, backlogBytes, bytes, backlogMax);
    }

    private boolean has(final Breaker breaker, final long used, final long asked,
            final long limit) {
        if (used <= limit - asked) {
            return true;
        }
        Overload.write(refusal, breaker, used, asked, limit);
        counters.increment(breaker.trips());
        trips++;
        return false;
    }

    /** The {@link Overload} of the newest request that was refused. */
    public DirectBuffer refusal() {
        return refusal;
    }

    /**
     * Why a request was refused within the last {@link #RECENT_NS}; null if none was. Allocates.
     */
    public Overload recent(final long nowNs) {
        return seenTrips == 0 || nowNs - trippedNs > RECENT_NS ? null
                : Overload.read(refusal, Overload.LENGTH);
    }

    /** Counts a request that was accepted. */
    public void taken(final int bytes) {
        inFlightBytes += bytes;
    }

    /** Releases the bytes of a request that was answered. */
    public void answered(final int bytes) {
        inFlightBytes -= bytes;
    }

    /** Counts a command that the leader has appended. */
    public void committing(final long term, final long index, final int bytes) {
        uncommitted.taken(term, index, bytes);
        uncommittedBytes += bytes;
    }

    /**
     * Updates the bytes in use, once in a cycle.
     *
     * @param leadsIn       the term in which this node leads; 0 if it does not lead
     * @param appliedBytes  bytes of all entries that were applied since the start
     * @param restoredIndex the last entry of the newest snapshot that was restored
     */
    public void updateUsage(final long nowNs, final long leadsIn, final long commitIndex,
            final long appliedIndex, final long appliedBytes, final long restoredIndex) {
        heap.measureIfDue(nowNs);
        trippedNs = trips == seenTrips ? trippedNs : nowNs;
        seenTrips = trips;
        uncommittedBytes = uncommitted.left(leadsIn, commitIndex);
        backlogBytes = unapplied.recount(appliedIndex, appliedBytes, restoredIndex, commitIndex);
        publish();
    }

    /** Releases everything, as the node has stopped. */
    public void stop() {
        inFlightBytes = 0;
        uncommittedBytes = 0;
        backlogBytes = 0;
        publish();
    }

    private void publish() {
        counters.set(NodeCounter.IN_FLIGHT_BYTES, inFlightBytes);
        counters.set(NodeCounter.UNCOMMITTED_BYTES, uncommittedBytes);
        counters.set(NodeCounter.BACKLOG_BYTES, backlogBytes);
        counters.set(NodeCounter.TOTAL_BYTES, totalBytes());
        counters.set(NodeCounter.HEAP_BYTES, heap.usedBytes());
    }

    private long totalBytes() {
        return inFlightBytes + uncommittedBytes + backlogBytes;
    }
}
