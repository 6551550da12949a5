package io.quorate.internal.detector;

/**
 * A follower's health check of its leader, as in Elasticsearch: the leader must confirm in time
 * that it leads. Heartbeats do not count, so a leader that can send but not receive is found out,
 * too.
 */
public final class LeaderCheck extends FailedChecksDetector {
    /**
     * Creates the check.
     *
     * @param intervalNs from the end of one check to the next; more than 0
     * @param timeoutNs  how long the reply may take; more than 0
     * @param retries    failures in a row that lead to suspicion; 1 or more
     * @param nowNs      when watching starts
     */
    public LeaderCheck(final long intervalNs, final long timeoutNs, final int retries,
            final long nowNs) {
        super(intervalNs, timeoutNs, retries, nowNs);
    }
}
