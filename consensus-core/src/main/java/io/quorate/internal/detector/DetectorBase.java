package io.quorate.internal.detector;

/**
 * The common part of all detectors: a broken connection, or a peer that reports itself unhealthy,
 * leads to suspicion at once. Subclasses judge silence and failed checks.
 */
abstract class DetectorBase implements FailureDetector {
    private boolean isConnectionLost;
    private boolean isUnhealthy;

    @Override
    public final void restart(final long nowNs) {
        isConnectionLost = false;
        isUnhealthy = false;
        reset(nowNs);
    }

    @Override
    public final void onHeard(final long nowNs) {
        isConnectionLost = false;
        messageReceived(nowNs);
    }

    @Override
    public final boolean onCheckAnswered(final long check, final long nowNs) {
        final boolean isNews = checkAnswered(check, nowNs);
        isConnectionLost &= !isNews;
        isUnhealthy &= !isNews;
        return isNews;
    }

    @Override
    public final boolean onCheckRejected(final long check, final long nowNs) {
        final boolean isNews = checkRejected(check, nowNs);
        isConnectionLost &= !isNews;
        return isNews;
    }

    @Override
    public final void onConnectionLost(final long nowNs) {
        isConnectionLost = true;
    }

    @Override
    public final void onUnhealthy(final long nowNs) {
        isUnhealthy = true;
    }

    @Override
    public final boolean isSuspicious(final long nowNs) {
        return isOverdue(nowNs) || isConnectionLost || isUnhealthy;
    }

    /** Forgets all that is known of the peer. */
    abstract void reset(long nowNs);

    /** Records that the peer has sent entries or a heartbeat. */
    abstract void messageReceived(long nowNs);

    /** Whether the peer has been silent for too long, or has failed too many checks. */
    boolean isOverdue(final long nowNs) {
        return nowNs - deadlineNs() >= 0;
    }

    /** Records the peer's answer to a check; returns false if that check is not the pending one. */
    boolean checkAnswered(final long check, final long nowNs) {
        return false;
    }

    /**
     * Records that the peer rejected a check; returns false if that check is not the pending one.
     */
    boolean checkRejected(final long check, final long nowNs) {
        return false;
    }
}
