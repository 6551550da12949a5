package io.quorate.internal.node.requests;

import io.quorate.port.StateMachine;
import io.quorate.port.WaitingStateMachine;
import io.quorate.port.WaitingStateMachine.Wait;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds the queries of a {@link WaitingStateMachine} until it wakes their topic, or their time
 * is up. They cost nothing meanwhile. A change of leader does not end a wait, as this member
 * goes on applying the same log.
 */
final class LongPollQueries {
    private static final int QUERIES_MAX = 8192;
    private static final long BYTES_MAX = 4 << 20;
    private static final long WAIT_MS_MAX = 60_000;
    /** A wait is cut by up to this part of it, so that many end in the same cycle. */
    private static final int STEPS_PER_WAIT = 8;

    /** A query that is held, and who has asked it. */
    record Query(long requester, long correlation, UnsafeBuffer bytes, Object topic,
            long deadlineNs, long number) implements Comparable<Query> {
        @Override
        public int compareTo(final Query other) {
            return deadlineNs != other.deadlineNs ? Long.signum(deadlineNs - other.deadlineNs)
                    : Long.compare(number, other.number);
        }
    }

    private final WaitingStateMachine machine;           // null if no query waits
    private final NanoClock clock;
    private final Map<Object, Set<Query>> byTopic = new HashMap<>();
    private final NavigableSet<Query> byDeadline = new TreeSet<>();
    private final Queue<Query> woken = new ArrayDeque<>();
    private long heldSoFar;
    private long bytes;

    LongPollQueries(final StateMachine stateMachine, final NanoClock clock) {
        this.clock = clock;
        machine = stateMachine.ability(WaitingStateMachine.class);
        if (machine != null) {
            machine.useWaker(this::wake);
        }
    }

    /** Holds a copy of a query if the state machine wants that and there is room. */
    boolean hold(final long requester, final long correlation,
            final DirectBuffer query, final int offset, final int length) {
        final Wait wait = machine == null ? null : machine.waitOf(query, offset, length);
        if (wait == null || wait.maxMs() <= 0 || byDeadline.size() + woken.size() >= QUERIES_MAX
                || bytes + length > BYTES_MAX) {
            return false;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, query, offset, length);
        final Query held = new Query(requester, correlation, copy, wait.topic(),
                deadlineNs(wait), heldSoFar++);
        byTopic.computeIfAbsent(held.topic, topic -> new LinkedHashSet<>()).add(held);
        byDeadline.add(held);
        bytes += length;
        return true;
    }

    private long deadlineNs(final Wait wait) {
        final long waitNs = TimeUnit.MILLISECONDS.toNanos(Math.min(wait.maxMs(), WAIT_MS_MAX));
        final long latestNs = clock.nanoTime() + waitNs;
        return latestNs - Math.floorMod(latestNs, waitNs / STEPS_PER_WAIT);
    }

    private void wake(final Object topic) {
        final Set<Query> queries = byTopic.remove(topic);
        if (queries != null) {
            queries.forEach(byDeadline::remove);
            woken.addAll(queries);
        }
    }

    /** Removes a query whose wait has ended; null if there is none. */
    Query poll() {
        final Query query = woken.isEmpty() ? pollExpired() : woken.remove();
        if (query != null) {
            bytes -= query.bytes.capacity();
        }
        return query;
    }

    private Query pollExpired() {
        if (byDeadline.isEmpty() || byDeadline.first().deadlineNs - clock.nanoTime() > 0) {
            return null;
        }
        final Query query = byDeadline.pollFirst();
        final Set<Query> others = byTopic.get(query.topic);
        others.remove(query);
        if (others.isEmpty()) {
            byTopic.remove(query.topic);
        }
        return query;
    }

    /**
     * Returns when the next held query times out, or {@code otherwiseNs} if that is earlier.
     */
    long nextDeadlineNs(final long otherwiseNs) {
        return byDeadline.isEmpty() || otherwiseNs - byDeadline.first().deadlineNs < 0
                ? otherwiseNs : byDeadline.first().deadlineNs;
    }
}
