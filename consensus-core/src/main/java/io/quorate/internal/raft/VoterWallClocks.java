package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendReply;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Finds the date on which the wall clocks of a majority of the voters agree. A follower adds its
 * clock's reading to one reply of each heartbeat round. The leader counts it from the receipt on,
 * so a reading is never ahead of its clock. Nothing in Raft itself depends on wall clocks. Only the
 * node's thread may use it.
 */
public final class VoterWallClocks {
    /** There is no reading, or no agreement. */
    public static final long UNKNOWN = Long.MIN_VALUE;
    /** Clocks agree if they differ by this much at most. Slower replies tell nothing. */
    public static final long TOLERANCE_MS = 1_000;
    private static final long NS_PER_MS = 1_000_000;

    private final RaftState state;
    private final long validNs;
    private final long[] readingsMs = new long[MemberSlots.CAPACITY];    // all by slot
    private final long[] readNs = new long[MemberSlots.CAPACITY];
    private final long[] arrivedMs = new long[MemberSlots.CAPACITY];     // in this cycle
    private final long[] askedNs = new long[MemberSlots.CAPACITY];       // when their rounds began
    private final long[] nowMs = new long[MemberSlots.CAPACITY];
    private final long[] agreeingMs = new long[MemberSlots.CAPACITY];
    private LongSupplier wallMs;                         // null unless the date is needed
    private boolean hasArrivals;

    VoterWallClocks(final RaftState state) {
        this.state = state;
        validNs = 2 * state.config.electionTimeoutNsMax();
    }

    /** Sets this member's wall clock. Without a clock, the member reports no time to leaders. */
    public void readFrom(final LongSupplier epochMs) {
        wallMs = epochMs;
    }

    /** Adds this member's wall clock reading to a reply that accepts entries. */
    void addTo(final AppendReply reply) {
        if (wallMs != null) {
            reply.wallClock(wallMs.getAsLong());
        }
    }

    /** Forgets all wall clock readings at the start of a term as leader. */
    void begin() {
        Arrays.fill(readingsMs, UNKNOWN);
        Arrays.fill(arrivedMs, UNKNOWN);
    }

    /** Records a peer's wall clock reading, from its reply to a round sent at {@code sentNs}. */
    void onReading(final int slot, final long readingMs, final long sentNs) {
        arrivedMs[slot] = readingMs;
        askedNs[slot] = sentNs;
        hasArrivals = true;
    }

    /**
     * Stamps the readings that arrived in this cycle with {@code nowNs}. Drops those whose round
     * trip was too slow.
     */
    void onTime(final long nowNs) {
        if (!hasArrivals) {
            return;
        }
        hasArrivals = false;
        for (int slot = 0; slot < arrivedMs.length; slot++) {
            if (arrivedMs[slot] != UNKNOWN && nowNs - askedNs[slot] <= TOLERANCE_MS * NS_PER_MS) {
                readingsMs[slot] = arrivedMs[slot];
                readNs[slot] = nowNs;
            }
            arrivedMs[slot] = UNKNOWN;
        }
    }

    /**
     * Returns the wall clock time on which a majority of the voters agree; {@link #UNKNOWN} if
     * there is none. A joint configuration needs both majorities. Call it on a leader.
     *
     * @param ownMs this member's reading
     * @param nowNs the monotonic time of that reading
     */
    public long agreedMs(final long ownMs, final long nowNs) {
        for (int slot = 0; slot < nowMs.length; slot++) {
            nowMs[slot] = slot == MemberSlots.SELF ? ownMs : readingMs(slot, nowNs);
        }
        long agreedMs = UNKNOWN;
        for (final long earliestMs : nowMs) {
            if (earliestMs != UNKNOWN) {
                agreedMs = Math.max(agreedMs, reachedFrom(earliestMs));
            }
        }
        return agreedMs;
    }

    /**
     * Returns the time that a majority of the clocks has reached. Only clocks between
     * {@code earliestMs} and that plus the tolerance count.
     */
    private long reachedFrom(final long earliestMs) {
        for (int slot = 0; slot < nowMs.length; slot++) {
            final long ms = nowMs[slot];
            agreeingMs[slot] = ms >= earliestMs && ms <= earliestMs + TOLERANCE_MS ? ms : UNKNOWN;
        }
        return state.membership.quorum().reached(agreeingMs);
    }

    private long readingMs(final int slot, final long nowNs) {
        final long ageNs = nowNs - readNs[slot];
        return readingsMs[slot] == UNKNOWN || ageNs > validNs ? UNKNOWN
                : readingsMs[slot] + ageNs / NS_PER_MS;
    }

    /** Whether every voter has told this leader its time. */
    public boolean areAllKnown(final long nowNs) {
        for (int slot = 0; slot < readingsMs.length; slot++) {
            if (slot != MemberSlots.SELF && state.membership.quorum().includes(slot)
                    && readingMs(slot, nowNs) == UNKNOWN) {
                return false;
            }
        }
        return true;
    }

    /** What another member's clock shows at {@code nowNs}, or {@link #UNKNOWN}. */
    public long readingOf(final int memberId, final long nowNs) {
        return readingMs(state.membership.slots.slotOf(memberId), nowNs);
    }
}
