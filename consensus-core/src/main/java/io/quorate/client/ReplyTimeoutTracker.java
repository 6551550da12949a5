package io.quorate.client;

/**
 * When a client last had replies from its target, and what follows from that. A member that replies
 * to nothing has failed. If it replies to requests of one kind only, those of the other were lost.
 */
final class ReplyTimeoutTracker {
    private final long limitNs;
    private final ClientSession session;
    private final CommandWindow window;
    private final SessionlessCalls sessionless;
    private long anyNs;
    private long ofSessionNs;                    // about a command or the session
    private long sessionlessNs;

    ReplyTimeoutTracker(final long limitNs, final ClientSession session, final CommandWindow window,
            final SessionlessCalls sessionless, final long nowNs) {
        this.limitNs = limitNs;
        this.session = session;
        this.window = window;
        this.sessionless = sessionless;
        anyNs = nowNs;
        ofSessionNs = nowNs;
        sessionlessNs = nowNs;
    }

    void onReply(final boolean isSessionless, final long nowNs) {
        anyNs = nowNs;
        if (isSessionless) {
            sessionlessNs = nowNs;
        } else {
            ofSessionNs = nowNs;
        }
    }

    /** Restarts the reply timeout of the target member. */
    void restart(final long nowNs) {
        anyNs = nowNs;
    }

    /** Whether requests are overdue, and the target has replied to nothing else either. */
    boolean isSilent(final long nowNs) {
        return nowNs - anyNs > limitNs && isAnyOverdue(nowNs);
    }

    /**
     * Whether session requests or sessionless requests are overdue, with no recent reply to a
     * request of the same kind.
     */
    boolean isAnyOverdue(final long nowNs) {
        return nowNs - ofSessionNs > limitNs
                && (session.isOverdue(nowNs, limitNs) || window.isOverdue(nowNs, limitNs))
                || nowNs - sessionlessNs > limitNs && sessionless.isOverdue(nowNs, limitNs);
    }
}
