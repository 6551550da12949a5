package io.quorate.node;

/**
 * Limits beyond which a node counts as unhealthy, in nanoseconds; 0 turns one off.
 *
 * @param diskNs     the age of the oldest entry that is appended and not durable
 * @param applyNs    the age of the oldest entry that is known to be committed and not applied
 * @param loopNs     how late a duty cycle is
 * @param delayNs    the time from the first measurement beyond a limit to the one that makes the
 *                   node unhealthy
 * @param quietNs    the time without such a measurement after which the node is healthy again; also
 *                   the shortest time between two transfers of leadership for its health; more than
 *                   {@code delayNs}
 * @param standAfter election timeouts without a leader after which an unhealthy node starts an
 *                   election all the same; at least 1
 * @param stopsIfDiverged whether a node stops answering and leading once it has executed the log
 *                   differently from the majority
 */
public record HealthLimits(long diskNs, long applyNs, long loopNs, long delayNs, long quietNs,
        int standAfter, boolean stopsIfDiverged) {
    private static final int STAND_AFTER = 3;
    private static final int QUIET_TIMEOUTS = 10;

    /** Checks every range; the message of the exception names the value and its range. */
    public HealthLimits {
        if (diskNs < 0 || applyNs < 0 || loopNs < 0) {
            throw new IllegalArgumentException("a health limit must not be negative");
        }
        if (delayNs < 0 || quietNs <= delayNs) {
            throw new IllegalArgumentException("the quiet time of the health checks must be longer"
                    + " than their delay (" + delayNs + " ns), not " + quietNs);
        }
        if (standAfter < 1) {
            throw new IllegalArgumentException("an unhealthy member must wait at least 1 timeout"
                    + " before it starts an election, not " + standAfter);
        }
    }

    /** Creates limits for a node that stops if it has diverged. */
    public HealthLimits(final long diskNs, final long applyNs, final long loopNs,
            final long delayNs, final long quietNs, final int standAfter) {
        this(diskNs, applyNs, loopNs, delayNs, quietNs, standAfter, true);
    }

    /** Limits by which no node is too slow. */
    public static HealthLimits off() {
        return new HealthLimits(0, 0, 0, 0, 1, 1);
    }

    /**
     * Returns limits derived from the election timeouts. Disk and state machine may take up to the
     * longest timeout, as a longer delay costs more than an election. The duty cycle may be late by
     * up to the shortest timeout, after which other members would start an election anyway.
     */
    public static HealthLimits of(final long electionTimeoutNsMin,
            final long electionTimeoutNsMax) {
        return new HealthLimits(electionTimeoutNsMax, electionTimeoutNsMax, electionTimeoutNsMin,
                electionTimeoutNsMin, QUIET_TIMEOUTS * electionTimeoutNsMax, STAND_AFTER);
    }
}
