package io.quorate.internal.node.replies;

import io.quorate.internal.raft.Raft;
import io.quorate.node.Outcome;
import io.quorate.raft.Role;
import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * Knows who waits for which entry. It keeps a queue of ranges: entries that follow one another, of
 * one requester, with correlations that rise by one.
 * <pre>
 *            head                uncommitted               tail
 *   ───────────┼─────┼─────────┼─────┼───────────┼──────────┼──────────
 *              │  answered when      │  answered if this    │
 *              │  applied            │  node keeps leading  │
 * </pre>
 * A request is answered as committed only if this node appended its entry in that entry's term.
 */
public final class PendingCommands {
    private static final int FIRST = 0;          // the fields of a range
    private static final int LAST = 1;
    private static final int TERM = 2;
    private static final int REQUESTER = 3;
    private static final int CORRELATION = 4;    // less the index, so the same for all its entries
    private static final int BYTES_BEFORE = 5;   // of all ranges that were added before it
    private static final int FIELDS = 6;
    private static final int RANGES_AT_FIRST = 64;

    private final Raft raft;
    private final ResponseRouter router;
    private final int capacity;
    private long[] ranges = new long[RANGES_AT_FIRST * FIELDS];      // doubles when it is full
    private int mask = RANGES_AT_FIRST - 1;
    private long head;
    private long uncommitted;
    private long tail;
    private long addedBytes;
    private long answeredIndex;

    /** Creates a queue for that many entries that are appended and not yet applied. */
    public PendingCommands(final Raft raft, final ResponseRouter router, final int maxUnapplied) {
        this.raft = raft;
        this.router = router;
        capacity = BitUtil.findNextPositivePowerOfTwo(maxUnapplied);
        answeredIndex = raft.commitIndex();
    }

    /** Returns how many more entries can wait for their answers. */
    public int room() {
        return (int) (capacity - (raft.lastIndex() - answeredIndex));
    }

    /**
     * Adds a range of entries that this leader has just appended.
     *
     * @param correlation the correlation id of the first entry
     * @param bytes       what it counts for the circuit breakers until its last entry is answered
     */
    public void add(final long firstIndex, final int count, final long requester,
            final long correlation, final int bytes) {
        if (tail - head > mask) {
            grow();
        }
        final int at = at(tail++);
        ranges[at + FIRST] = firstIndex;
        ranges[at + LAST] = firstIndex + count - 1;
        ranges[at + TERM] = raft.term();
        ranges[at + REQUESTER] = requester;
        ranges[at + CORRELATION] = correlation - firstIndex;
        ranges[at + BYTES_BEFORE] = addedBytes;
        addedBytes += bytes;
    }

    /** Doubles the ring. Both halves get the old content, so no range needs to move. */
    private void grow() {
        final int length = ranges.length;
        ranges = Arrays.copyOf(ranges, 2 * length);
        System.arraycopy(ranges, 0, ranges, length, length);
        mask = 2 * mask + 1;
    }

    private int at(final long range) {
        return ((int) range & mask) * FIELDS;
    }

    /** The entry up to which all requests are answered. */
    public long answeredIndex() {
        return answeredIndex;
    }

    /** Returns the bytes of the unanswered requests, as the circuit breakers count them. */
    public long bytes() {
        return bytesFrom(head);
    }

    /** The part of {@link #bytes} whose entries are not yet committed. */
    public long uncommittedBytes() {
        return bytesFrom(firstUncommitted());
    }

    private long bytesFrom(final long range) {
        return range == tail ? 0 : addedBytes - ranges[at(range) + BYTES_BEFORE];
    }

    private long firstUncommitted() {
        uncommitted = Math.max(uncommitted, head);
        while (uncommitted < tail && ranges[at(uncommitted) + LAST] <= raft.commitIndex()) {
            uncommitted++;
        }
        return uncommitted;
    }

    /** Whether a request waits for an entry up to that index. */
    public boolean isAnyUpTo(final long index) {
        return head < tail && ranges[at(head) + FIRST] <= index;
    }

    /** Answers the request that waits for an entry which was applied, if there is one. */
    public void applied(final long index, final long term, final OutgoingReply reply) {
        answeredIndex = index;
        final int at = at(head);
        if (head == tail || index < ranges[at + FIRST]) {
            return;
        }
        if (index == ranges[at + LAST]) {
            head++;
        }
        router.send(ranges[at + REQUESTER], ranges[at + CORRELATION] + index,
                ranges[at + TERM] == term && !raft.comparison().isSilenced() ? reply
                        : reply.set(Outcome.INDETERMINATE));
    }

    /**
     * Answers the requests whose entries a snapshot has replaced. Their outcome is unknown here.
     */
    public void skippedTo(final long index) {
        while (head < tail && ranges[at(head) + LAST] <= index) {
            abandon(at(head++), answeredIndex, index);
        }
        if (head < tail) {
            abandon(at(head), answeredIndex, index);
        }
        answeredIndex = Math.max(answeredIndex, index);
    }

    /**
     * Answers the requests for uncommitted entries with an unknown outcome, once this member's
     * leadership has ended. Returns how many.
     */
    public int abandonUncommitted() {
        if (head == tail
                || raft.role() == Role.LEADER && raft.term() == ranges[at(tail - 1) + TERM]) {
            return 0;
        }
        final long committed = Math.max(answeredIndex, raft.commitIndex());
        int abandoned = 0;
        long kept = firstUncommitted();
        for (long range = kept; range < tail; range++) {
            final int at = at(range);
            abandoned += abandon(at, committed, Long.MAX_VALUE);
            if (ranges[at + FIRST] <= committed) {       // another leader's entries end inside it
                ranges[at + LAST] = Math.min(ranges[at + LAST], committed);
                kept = range + 1;
            }
        }
        addedBytes -= bytesFrom(kept);
        tail = kept;
        while (head < tail && ranges[at(head) + LAST] <= answeredIndex) {
            head++;
        }
        return abandoned;
    }

    /**
     * Answers as {@code INDETERMINATE} the entries of one range with indexes above {@code after}
     * and up to {@code upTo}; returns how many.
     */
    private int abandon(final int at, final long after, final long upTo) {
        final long first = Math.max(ranges[at + FIRST], after + 1);
        final long last = Math.min(ranges[at + LAST], upTo);
        for (long index = first; index <= last; index++) {
            router.send(ranges[at + REQUESTER], ranges[at + CORRELATION] + index,
                    Outcome.INDETERMINATE);
        }
        return (int) Math.max(0, last - first + 1);
    }
}
