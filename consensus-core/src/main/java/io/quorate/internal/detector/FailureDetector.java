package io.quorate.internal.detector;

/**
 * Decides whether one peer seems to have failed. It has no thread, clock or socket. A follower
 * whose detector suspects the leader starts a pre-vote; safety never depends on a detector.
 *
 * <p>In each duty cycle, report the received messages first, then call {@link #isSuspicious}. A
 * process that was paused then suspects nobody whose messages wait in its inbox. All times are
 * nanoseconds of one monotonic clock of any origin. One thread makes all calls; only the
 * constructor allocates.
 *
 * <p>Every detector suspects a peer at once when its connection breaks, until a message arrives,
 * and when the peer reports that it is unhealthy, until it reports otherwise in reply to a check.
 * No detector suspects a peer that sends as often as agreed and answers its checks.
 */
public interface FailureDetector {
    /** {@link #dueCheck}: no check is due. */
    long NO_CHECK = 0;

    /** Starts to watch a peer of which nothing is known yet. */
    void restart(long nowNs);

    /** Records that the peer has sent entries or a heartbeat. */
    void onHeard(long nowNs);

    /**
     * Records that the peer has answered a check and is healthy.
     *
     * @return false if the check is not the open one, so that the answer is ignored
     */
    boolean onCheckAnswered(long check, long nowNs);

    /**
     * Records that the peer has rejected a check: it does not lead, or does not know this member.
     *
     * @return false if the check is not the open one, so that the answer is ignored
     */
    boolean onCheckRejected(long check, long nowNs);

    /** Records that the connection to the peer has broken, or that its process has ended. */
    void onConnectionLost(long nowNs);

    /** Records that the peer reports itself too unhealthy to lead. */
    void onUnhealthy(long nowNs);

    /**
     * Whether the peer is suspected at that time. Call it in each cycle: it also runs the checks.
     */
    boolean isSuspicious(long nowNs);

    /** When to call {@link #isSuspicious} next if no message arrives. */
    long deadlineNs();

    /** The number of the check to send now, 1 or more; {@link #NO_CHECK} if none is due. */
    default long dueCheck() {
        return NO_CHECK;
    }

    /** Records that the due check has been sent. */
    default void checkSent() {
    }
}
