package io.quorate.client;

import io.quorate.node.Outcome;

/**
 * How long a client waits after a refusal before it sends again. While the cluster is overloaded
 * the delay doubles with each refusal in a row, up to 64 times the configured one. While there is
 * no leader it is a sixteenth of the configured delay for the first {@value #SHORT_MAX} refusals,
 * since an election takes a few milliseconds; then it doubles up to the configured one.
 */
final class RetryDelay {
    private static final int DOUBLINGS_MAX = 6;
    private static final int HALVINGS_MAX = 4;
    private static final int SHORT_MAX = 16;

    private final long usualNs;
    private long untilNs;
    private int doublings;
    private int halvings = HALVINGS_MAX;
    private int refusals;                // in a row
    private long firstRefusalNs;         // of those

    RetryDelay(final long usualNs, final long nowNs) {
        this.usualNs = usualNs;
        untilNs = nowNs;
    }

    boolean isOver(final long nowNs) {
        return nowNs - untilNs >= 0;
    }

    /**
     * Starts a delay after a refusal, unless one is running: all commands of a window are refused
     * together.
     */
    void begin(final long nowNs, final Outcome refusal) {
        if (!isOver(nowNs)) {
            return;
        }
        if (refusal == Outcome.OVERLOADED) {
            doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
            halvings = 0;
        }
        firstRefusalNs = refusals == 0 ? nowNs : firstRefusalNs;
        untilNs = nowNs + (usualNs << doublings >> halvings);
        refusals += isLeaderLacking(refusal) ? 1 : SHORT_MAX;
        halvings = refusals < SHORT_MAX ? halvings : Math.max(0, halvings - 1);
    }

    private static boolean isLeaderLacking(final Outcome refusal) {
        return refusal == Outcome.NOT_LEADER || refusal == Outcome.INDETERMINATE
                || refusal == Outcome.STOPPED;
    }

    /** Skips the short delays, which would take processor time from the election. */
    void slowDown() {
        halvings = 0;
    }

    /** For how long all calls have been refused. */
    long refusedForNs(final long nowNs) {
        return refusals == 0 ? 0 : nowNs - firstRefusalNs;
    }

    /** Resets the delay to its shortest value, after a call has succeeded. */
    void reset() {
        doublings = 0;
        halvings = HALVINGS_MAX;
        refusals = 0;
    }

    /** Ends the delay and makes the next ones short again, as a leader is known. */
    void onLeader(final long nowNs) {
        halvings = HALVINGS_MAX;
        end(nowNs);
    }

    /** Ends the delay, as another member can be asked. */
    void end(final long nowNs) {
        untilNs = nowNs;
    }
}
