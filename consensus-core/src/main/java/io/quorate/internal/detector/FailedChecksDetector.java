package io.quorate.internal.detector;

/**
 * Suspects a peer after several failed health checks in a row, as Elasticsearch does. Checks are
 * sent one at a time; one fails if it is rejected or not answered in time. One good answer clears
 * all failures before it.
 *
 * <p>A dead peer is suspected {@code retries x timeout + (retries - 1) x interval} after the first
 * check that it does not answer. That check is due up to an interval after its death, so the worst
 * case is {@code retries x (interval + timeout)}.
 */
abstract class FailedChecksDetector extends DetectorBase {
    private final HealthCheckTimer timer;
    private final int retries;
    private int failures;

    FailedChecksDetector(final long intervalNs, final long timeoutNs, final int retries,
            final long nowNs) {
        timer = new HealthCheckTimer(intervalNs, timeoutNs);
        this.retries = retries;
        reset(nowNs);
    }

    @Override
    final void reset(final long nowNs) {
        failures = 0;
        timer.restart(nowNs);
    }

    /** Does nothing: a message from the peer does not prove that the peer can also receive. */
    @Override
    final void messageReceived(final long nowNs) {
    }

    @Override
    final boolean checkAnswered(final long check, final long nowNs) {
        final boolean isNews = timer.answered(check, nowNs);
        failures = isNews ? 0 : failures;
        return isNews;
    }

    @Override
    final boolean checkRejected(final long check, final long nowNs) {
        final boolean isNews = timer.answered(check, nowNs);
        if (isNews) {
            countFailure();
        }
        return isNews;
    }

    private void countFailure() {
        failures = Math.min(failures + 1, retries);
    }

    @Override
    final boolean isOverdue(final long nowNs) {
        if (timer.hasTimedOut(nowNs)) {
            countFailure();
        }
        return failures >= retries;
    }

    @Override
    public final long deadlineNs() {
        return timer.dueNs();
    }

    @Override
    public final long dueCheck() {
        return timer.dueCheck();
    }

    @Override
    public final void checkSent() {
        timer.checkSent();
    }

    /** The number of checks in a row that have failed. */
    public final int failures() {
        return failures;
    }
}
