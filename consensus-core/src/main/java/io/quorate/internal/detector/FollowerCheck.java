package io.quorate.internal.detector;

/**
 * A leader's health check of one follower, as in Elasticsearch. A follower that fails is reported
 * as inactive until it answers again; it is never removed for that.
 */
public final class FollowerCheck extends FailedChecksDetector {
    /**
     * Creates the check.
     *
     * @param intervalNs from the end of one check to the next; more than 0
     * @param timeoutNs  how long the reply may take; more than 0
     * @param retries    failures in a row that make the follower inactive; 1 or more
     * @param nowNs      when watching starts
     */
    public FollowerCheck(final long intervalNs, final long timeoutNs, final int retries,
            final long nowNs) {
        super(intervalNs, timeoutNs, retries, nowNs);
    }
}
