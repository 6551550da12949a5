package io.quorate.session;

/**
 * The limits of client sessions. A leader writes its own limits into each entry that opens a
 * session; from that entry on, they are valid for every member.
 *
 * @param maxSessions the maximum number of open sessions; 1 to 2^24
 * @param window      the maximum number of unanswered commands of a session; 1 to 65536
 * @param timeoutMs   the silence after which a session expires, in milliseconds; at least 1
 * @param replyBytes  how many bytes of replies all sessions together keep for repeated commands; 1
 *                    to 2^30. Replies of up to 32 bytes do not count, and are always kept
 * @param lockTimeoutMsMax the longest timeout of a session that holds locks, in milliseconds, and
 *                    so how long a new history waits before it grants one; at least 1
 */
public record SessionLimits(int maxSessions, int window, long timeoutMs, int replyBytes,
        long lockTimeoutMsMax) {
    /**
     * The longest timeout of a lock's session, unless another is set.
     *
     * @hidden
     */
    public static final long LOCK_TIMEOUT_MS_USUAL = 60_000;
    private static final int REPLY_BYTES = 64 << 20;
    private static final int REPLY_BYTES_MAX = 1 << 30;
    private static final int SESSIONS_MAX = 1 << 24;
    private static final int WINDOW_MAX = 1 << 16;

    /** Checks the ranges. */
    public SessionLimits {
        if (!areSound(maxSessions, window, timeoutMs)) {
            throw new IllegalArgumentException("sessions must be 1 to " + SESSIONS_MAX
                    + ", a window 1 to " + WINDOW_MAX + ", a timeout 1 ms or more, not "
                    + maxSessions + ", " + window + ", " + timeoutMs);
        }
        if (replyBytes < 1 || replyBytes > REPLY_BYTES_MAX) {
            throw new IllegalArgumentException("sessions must keep 1 to " + REPLY_BYTES_MAX
                    + " bytes of replies, not " + replyBytes);
        }
        if (lockTimeoutMsMax < 1) {
            throw new IllegalArgumentException("the maximum timeout of a lock's session must be"
                    + " 1 ms or more, not " + lockTimeoutMsMax);
        }
    }

    /** Creates limits with 64 MiB of replies, and a minute at most for sessions with locks. */
    public SessionLimits(final int maxSessions, final int window, final long timeoutMs) {
        this(maxSessions, window, timeoutMs, REPLY_BYTES, LOCK_TIMEOUT_MS_USUAL);
    }

    /**
     * Whether these limits are within their ranges.
     *
     * @hidden
     */
    public static boolean areSound(final int maxSessions, final int window, final long timeoutMs) {
        return maxSessions >= 1 && maxSessions <= SESSIONS_MAX
                && window >= 1 && window <= WINDOW_MAX && timeoutMs >= 1;
    }

    /**
     * Returns the default limits: 10,000 sessions, each with a window of 1,024, that expire after a
     * minute of silence.
     */
    public static SessionLimits usual() {
        return new SessionLimits(10_000, 1024, 60_000);
    }
}
