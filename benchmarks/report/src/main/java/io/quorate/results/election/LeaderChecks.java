package io.quorate.results.election;

/**
 * How followers check their leader.
 *
 * @param intervalMs from the end of one check to the next; 0 if there are no checks
 * @param timeoutMs  how long an answer may take
 * @param retries    failed checks in a row after which the leader is suspected
 */
public record LeaderChecks(int intervalMs, int timeoutMs, int retries) {
    /** No checks: the election timeout detects a failure. */
    public static final LeaderChecks NONE = new LeaderChecks(0, 0, 0);

    /** Whether checks are sent. */
    public boolean isOn() {
        return intervalMs > 0;
    }

    /** Returns the time from the first check without an answer until the suspicion. */
    public double suspicionMs() {
        return retries * ((double) timeoutMs + intervalMs) - intervalMs;
    }

    /** Formats interval, timeout and retries as {@code 10/30/3}. */
    @Override
    public String toString() {
        return isOn() ? "checks " + intervalMs + "/" + timeoutMs + "/" + retries : "no checks";
    }
}
