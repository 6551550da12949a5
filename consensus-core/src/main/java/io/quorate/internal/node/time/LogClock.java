package io.quorate.internal.node.time;

import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.Clocks;

/**
 * The clock for durations, with which a leader stamps entries: the newest stamp in the log, plus
 * the monotonic time since this member applied it. Every member follows the stamps, so a new leader
 * continues where the last one was. It stands still while no leader is known. So neither an outage
 * nor a wrong wall clock ends sessions early or keeps them open.
 * <pre>
 *   stamps in the log ──► settle ──► time ──► stampMs ──► the leader's next entries
 *                                     ▲
 *                              monotonic clock
 * </pre>
 */
public final class LogClock {
    private static final long NS_PER_MS = 1_000_000;
    private static final long DIFFERENCE_MS_MAX = 1L << 40; // larger ones overflow as nanoseconds

    private final Raft raft;
    private final Clocks clocks;
    private final SessionTable sessions;
    private long newestMs;                       // the newest stamp that was applied
    private boolean isSet;
    private long baseMs;                         // the log's time at baseNs
    private long baseNs;                         // by the monotonic clock
    private long stampedTerm = -1;               // the last in which this member made stamps
    private boolean wasLeaderless;               // in the cycle before
    private long cycleNs;                        // the time of that cycle

    /**
     * Creates a clock that the first stamp in the log sets, or the wall clock if there is no stamp.
     */
    public LogClock(final Raft raft, final Clocks clocks, final SessionTable sessions) {
        this.raft = raft;
        this.clocks = clocks;
        this.sessions = sessions;
        newestMs = sessions.nowMs();
    }

    /** Updates this clock from the time stamps of applied entries. Call it once a cycle. */
    public void followLog(final long nowNs) {
        final boolean isLeaderless = raft.leaderId() == 0;
        if (isLeaderless && wasLeaderless) {
            baseNs += nowNs - cycleNs;
        }
        wasLeaderless = isLeaderless;
        cycleNs = nowNs;
        follow(nowNs);
    }

    /**
     * Sets this clock to the newest applied time stamp. A leader's own stamps never set it back, as
     * they are older by the time of a commit. Other leaders' stamps may.
     */
    private void follow(final long nowNs) {
        if (sessions.nowMs() == newestMs) {
            return;
        }
        newestMs = sessions.nowMs();
        if (!hasStamps()) {                              // a snapshot is being restored
            return;
        }
        if (stampedTerm != raft.term() || !isSet || newestMs > timeMs(nowNs)) {
            set(newestMs, nowNs);
        }
    }

    /** Whether a stamp was applied. */
    boolean hasStamps() {
        return sessions.nowMs() != Long.MIN_VALUE;
    }

    /** Returns whether this clock has a value. If not, it must start from the wall clock. */
    boolean isSet() {
        return isSet || hasStamps();
    }

    private void set(final long ms, final long nowNs) {
        isSet = true;
        baseMs = ms;
        baseNs = nowNs;
    }

    private long timeMs(final long nowNs) {
        return baseMs + Math.max(0, nowNs - baseNs) / NS_PER_MS;
    }

    /** The log's time now, in milliseconds. It never decreases. */
    public long stampMs() {
        final long nowNs = clocks.monotonic().nanoTime();
        follow(nowNs);
        stampedTerm = raft.term();
        if (!isSet) {
            set(clocks.wall().time(), nowNs);
        }
        return timeMs(nowNs);
    }

    /** Returns a time stamp that is later than all applied ones. */
    long newStampMs() {
        return Math.max(stampMs(), newestMs + 1);
    }

    /** Converts the log time {@code ms} to a time of the monotonic clock, in nanoseconds. */
    long whenNs(final long ms) {
        final long aheadMs = Math.clamp(ms - baseMs, -DIFFERENCE_MS_MAX, DIFFERENCE_MS_MAX);
        return isSet ? baseNs + aheadMs * NS_PER_MS : clocks.monotonic().nanoTime();
    }
}
