package io.quorate.internal.node.requests;

import io.quorate.internal.node.parts.HeapGauge;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.status.MemberReport;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.Breaker;
import io.quorate.node.NodeCounter;
import io.quorate.node.Overload;
import io.quorate.port.LogStorage;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Refuses requests that would use too much memory, with one circuit breaker for each resource, as
 * Elasticsearch does. The refusal names the breaker and its numbers.
 *
 * <p>A refusal reads no clock and allocates nothing. The leader's own entries, and requests that
 * open, keep or close a session, are counted but never refused.
 *
 * <p><b>Overload is refused with a reason.</b> A node counts requests in flight, uncommitted
 * commands, unapplied entries and heap use. A request that would exceed a limit is answered at once
 * with {@code OVERLOADED}, the breaker's name, its use and its limit. Raft's own entries and
 * session entries are never refused, so an overloaded cluster still elects leaders and keeps its
 * clients. Nothing is reserved and given back: the queues in which requests wait know their bytes.
 * A command of the leader counts twice for the total limit: in flight and in the log.
 *
 * <p>The backlog is also limited in time, by the {@code ExecutionPace}, because a lock's keep-alive
 * is answered only after all commands in front of it.
 */
public final class AdmissionControl {
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final CounterValues counters;
    private final NodeLog log;
    private final LongSupplier inFlight;
    private final LongSupplier uncommitted;
    private final LongSupplier entriesInTime;
    private final UnappliedBytes unapplied;
    private final UnsafeBuffer refusal = new UnsafeBuffer(new byte[Overload.LENGTH]);
    private final long inFlightMax;
    private final long uncommittedMax;
    private final long backlogMax;
    private final long totalMax;
    private final HeapGauge heap;
    private final long[] unlogged = new long[Breaker.values().length];   // refusals, by breaker
    private long backlogBytes;
    private long loggedTrips;
    private long logDueNs;
    private long trips;
    private long seenTrips;
    private long trippedNs;                              // when the newest of them was seen

    /**
     * Creates the breakers.
     *
     * @param inFlight    bytes of the requests that were accepted and are not yet answered
     * @param uncommitted bytes of the commands that this leader has appended and not yet committed
     * @param entriesInTime how many more entries the state machine can apply in time
     */
    AdmissionControl(final NodeDescription node, final LongSupplier inFlight,
            final LongSupplier uncommitted, final LongSupplier entriesInTime) {
        final AdmissionLimits limits = node.limits.admission();
        this.entriesInTime = limits.backlogBytes() == 0 ? () -> Long.MAX_VALUE : entriesInTime;
        this.inFlight = inFlight;
        this.uncommitted = uncommitted;
        counters = node.counters.values();
        unapplied = new UnappliedBytes(node.storage.log());
        heap = node.heap;
        log = node.log;
        logDueNs = node.clocks.monotonic().nanoTime();
        inFlightMax = limits.of(Breaker.IN_FLIGHT);
        uncommittedMax = limits.of(Breaker.UNCOMMITTED);
        backlogMax = limits.of(Breaker.BACKLOG);
        totalMax = limits.of(Breaker.TOTAL);
    }

    /** Whether this node can accept a request of that many bytes. If not, see {@link #refusal}. */
    boolean admits(final int bytes) {
        final long inFlightBytes = inFlight.getAsLong();
        return has(Breaker.IN_FLIGHT, inFlightBytes, bytes, inFlightMax)
                && has(Breaker.TOTAL, inFlightBytes + uncommitted.getAsLong() + backlogBytes, bytes,
                        totalMax)
                && has(Breaker.HEAP, heap.usedBytes(), bytes, heap.limitBytes());
    }

    /**
     * Whether this leader can append a command of that many bytes. If not, see {@link #refusal}.
     */
    boolean admitsCommand(final int bytes) {
        return has(Breaker.UNCOMMITTED, uncommitted.getAsLong(), bytes, uncommittedMax)
                && has(Breaker.BACKLOG, backlogBytes, bytes, backlogMax);
    }

    /** How many more commands this leader can execute in time; may be negative. */
    long commandsInTime() {
        return entriesInTime.getAsLong();
    }

    /** Records that a command is refused because of {@link #commandsInTime}. */
    void refuseForTime(final int bytes) {
        trip(Breaker.BACKLOG, backlogBytes, bytes, 0);
    }

    /**
     * Returns how many bytes of commands this leader can append without tripping a circuit breaker.
     * The total breaker counts each byte twice: as in flight, and as uncommitted.
     */
    long roomForCommands() {
        final long inFlightBytes = inFlight.getAsLong();
        final long uncommittedBytes = uncommitted.getAsLong();
        final long total = (totalMax - inFlightBytes - uncommittedBytes - backlogBytes) / 2;
        return Math.min(Math.min(inFlightMax - inFlightBytes, uncommittedMax - uncommittedBytes),
                Math.min(Math.min(total, backlogMax - backlogBytes),
                        heap.limitBytes() - heap.usedBytes()));
    }

    private boolean has(final Breaker breaker, final long used, final long asked,
            final long limit) {
        if (used <= limit - asked) {
            return true;
        }
        trip(breaker, used, asked, limit);
        return false;
    }

    @SuppressWarnings("EnumOrdinal")
    private void trip(final Breaker breaker, final long used, final long asked, final long limit) {
        Overload.write(refusal, breaker, used, asked, limit);
        counters.increment(breaker.trips());
        unlogged[breaker.ordinal()]++;
        trips++;
    }

    /** Logs the refusals since the last such line, at most once a second. */
    @SuppressWarnings("EnumOrdinal")
    public void logRefusals(final long nowNs) {
        if (trips == loggedTrips || nowNs - logDueNs < 0) {
            return;
        }
        final StringJoiner causes = new StringJoiner(", ");
        for (final Breaker breaker : Breaker.values()) {
            if (unlogged[breaker.ordinal()] > 0) {
                causes.add(NodeLog.join(unlogged[breaker.ordinal()],
                        " requests because of breaker.", breaker.label(), " (",
                        counters.get(breaker.used()), " bytes in use)"));
            }
        }
        log.warn("is overloaded and refused ", causes);
        Arrays.fill(unlogged, 0);
        loggedTrips = trips;
        logDueNs = nowNs + LOG_INTERVAL_NS;
    }

    /** The {@link Overload} of the newest request that was refused. */
    DirectBuffer refusal() {
        return refusal;
    }

    /**
     * Why a request was refused within the last {@link MemberReport#RECENT_NS}; null if none
     * was. Allocates.
     */
    public Overload recent(final long nowNs) {
        return seenTrips == 0 || nowNs - trippedNs > MemberReport.RECENT_NS ? null
                : Overload.read(refusal, Overload.LENGTH);
    }

    /**
     * Updates the bytes in use, once in a cycle.
     *
     * @param appliedBytes  bytes of all entries that were applied since the start
     * @param restoredIndex the last entry of the newest snapshot that was restored
     */
    public void updateUsage(final long nowNs, final long commitIndex,
            final long appliedIndex, final long appliedBytes, final long restoredIndex) {
        heap.measureIfDue(nowNs);
        if (trips != seenTrips) {
            seenTrips = trips;
            trippedNs = nowNs;
        }
        backlogBytes = unapplied.recount(appliedIndex, appliedBytes, restoredIndex, commitIndex);
        publish(inFlight.getAsLong(), uncommitted.getAsLong());
    }

    /** Releases everything, as the node has stopped. */
    public void stop() {
        backlogBytes = 0;
        publish(0, 0);
    }

    private void publish(final long inFlightBytes, final long uncommittedBytes) {
        counters.set(NodeCounter.IN_FLIGHT_BYTES, inFlightBytes);
        counters.set(NodeCounter.UNCOMMITTED_BYTES, uncommittedBytes);
        counters.set(NodeCounter.BACKLOG_BYTES, backlogBytes);
        counters.set(NodeCounter.TOTAL_BYTES, inFlightBytes + uncommittedBytes + backlogBytes);
        counters.set(NodeCounter.HEAP_BYTES, heap.usedBytes());
    }

    /**
     * Bytes of the entries that are committed and not yet applied. It reads the log only while
     * there are such entries, each part of it once, and a limited amount in each cycle. Until it
     * has caught up, the result is too low.
     */
    static final class UnappliedBytes {
        private static final int RUN_BYTES = 64 << 10;
        private static final int RUNS_PER_CYCLE = 16;

        private final LogStorage log;
        private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
        private long seenIndex;
        private long seenRestoredIndex;
        private long seenBytes;                         // running total, comparable to appliedBytes

        UnappliedBytes(final LogStorage log) {
            this.log = log;
        }

        /**
         * Returns the bytes that wait to be applied.
         *
         * @param appliedBytes  bytes of all entries that were applied since the start
         * @param restoredIndex the last entry of the newest snapshot that was restored; the entries
         *                      before it were never applied
         */
        long recount(final long appliedIndex, final long appliedBytes, final long restoredIndex,
                final long commitIndex) {
            if (seenIndex <= appliedIndex || seenRestoredIndex != restoredIndex) {
                seenRestoredIndex = restoredIndex;
                seenIndex = appliedIndex;
                seenBytes = appliedBytes;
            }
            for (int i = 0; i < RUNS_PER_CYCLE && seenIndex < commitIndex; i++) {
                if (seenIndex + 1 < log.firstIndex()) {
                    return 0;                                // a snapshot is about to replace them
                }
                seenIndex = log.read(seenIndex + 1, commitIndex, RUN_BYTES, run);
                seenBytes += run.capacity();
            }
            return seenBytes - appliedBytes;
        }
    }
}
