package io.quorate.internal.raft;

/**
 * Numbers the heartbeat rounds of a leader's term and remembers when each was sent. As reads can
 * start very many rounds, only some send times are kept, the milestones. A round counts as sent at
 * the last milestone before it, which is never too late.
 * <pre>
 *   round      1 ........ 40 41 ....... 977 978 ....
 *   milestone  (1, 0 ms)  (41, 2 ms)    (978, 4 ms)     sentNs(500) = 2 ms
 * </pre>
 */
final class HeartbeatSendTimes {
    private static final int MILESTONES = 512;           // a power of two
    private static final int MILESTONES_PER_SPAN = 256;

    private final long[] firsts = new long[MILESTONES];
    private final long[] timesNs = new long[MILESTONES];
    private final long spacingNs;
    private long newest;
    private long newestNs;
    private long milestones;                             // how many were set in this term

    /**
     * Remembers send times for at least twice that span.
     *
     * @param spanNs the longest time for which a round's confirmation is of use
     */
    HeartbeatSendTimes(final long spanNs) {
        spacingNs = Math.max(1, spanNs / MILESTONES_PER_SPAN);
    }

    /** Starts a new term, without any rounds. */
    void clear() {
        newest = 0;
        milestones = 0;
    }

    /** Starts the next round, which is sent at {@code nowNs} or later. */
    void begin(final long nowNs) {
        newest++;
        newestNs = nowNs;
        if (milestones == 0 || nowNs - timesNs[slot(milestones - 1)] >= spacingNs) {
            firsts[slot(milestones)] = newest;
            timesNs[slot(milestones)] = nowNs;
            milestones++;
        }
    }

    /** The newest round; 0 before the first. */
    long newest() {
        return newest;
    }

    /** When the newest round began; undefined before the first. */
    long newestNs() {
        return newestNs;
    }

    /** Whether the send time of a round is still known. The round must not be after the newest. */
    boolean isRemembered(final long round) {
        return round > 0 && round >= firsts[slot(Math.max(0, milestones - MILESTONES))];
    }

    /** Returns a lower bound of the time at which {@code round} was sent; it must be remembered. */
    long sentNs(final long round) {
        long low = Math.max(0, milestones - MILESTONES);
        long high = milestones - 1;
        while (low < high) {
            final long middle = low + high + 1 >>> 1;
            if (firsts[slot(middle)] <= round) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return timesNs[slot(low)];
    }

    private static int slot(final long milestone) {
        return (int) milestone & MILESTONES - 1;
    }
}
