package io.quorate.internal.node.time;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.raft.Raft;
import io.quorate.raft.Role;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends entries that contain only the log's time, for a state machine that needs it: one before a
 * command without a session if a millisecond has passed, and one when a timer is due. Commands of
 * sessions have a time stamp of their own.
 *
 * <p>Such an entry keeps session 0 alive, which does not exist. All versions of Quorate take the
 * time from it and do nothing else, so the log needs no new format.
 */
public final class TimeEntryProposer {
    private static final long NO_SESSION = 0;

    private final Raft raft;
    private final LogClock clock;
    private final TimeAndTimerDispatcher time;
    private final ReplicatedClockCorrector date;
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[SessionEntry.HEAD_LENGTH]);
    private long term;                                   // of the entries below
    private long stampedMs;                              // the newest time stamp in the log
    private long dueIndex;                               // the newest entry for timers
    private long lookedMs;                               // the time when timers were looked at

    public TimeEntryProposer(final Raft raft, final LogClock clock,
            final TimeAndTimerDispatcher time, final ReplicatedClockCorrector date) {
        this.date = date;
        this.raft = raft;
        this.clock = clock;
        this.time = time;
        SessionEntry.write(payload, 0, NO_SESSION, 0, 0);
    }

    /**
     * Whether an entry of {@code type} must wait because this leader cannot stamp it with a time
     * yet.
     */
    public boolean mustWait(final int type) {
        return !date.isTimeKnown() && (type != EntryType.COMMAND || time.isNeeded());
    }

    /**
     * Notes that an entry stamped {@code nowMs} was appended, so no separate time entry is needed.
     */
    public void onStamped(final long nowMs) {
        beginTerm();
        stampedMs = Math.max(stampedMs, nowMs);
    }

    /**
     * Appends a time entry before a command without a session, unless the log already has the time
     * {@code nowMs}.
     */
    public void beforeCommand(final long nowMs) {
        beginTerm();
        if (nowMs > stampedMs) {
            append(nowMs);
        }
    }

    private void beginTerm() {
        if (term != raft.term()) {
            term = raft.term();
            stampedMs = Long.MIN_VALUE;
            dueIndex = 0;
        }
    }

    private long append(final long nowMs) {
        SessionEntry.stamp(payload, 0, nowMs);
        final long index = raft.propose(EntryType.SESSION_KEEP_ALIVE, payload, 0,
                payload.capacity());
        if (index > 0) {
            stampedMs = nowMs;
        }
        return index;
    }

    /** Appends an entry if this member leads and a timer is due; returns how much was done. */
    public int proposeIfDue(final long appliedIndex) {
        if (!isWaiting(appliedIndex)) {
            return 0;
        }
        lookedMs = clock.stampMs();
        if (lookedMs < time.nextStampMs(lookedMs)) {
            return 0;
        }
        beginTerm();
        dueIndex = Math.max(0, append(lookedMs));
        return dueIndex > 0 ? 1 : 0;
    }

    /** Whether this leader may have to append a time entry so that a timer can expire. */
    private boolean isWaiting(final long appliedIndex) {
        return time.hasTimers() && raft.role() == Role.LEADER && date.isTimeKnown()
                && (term != raft.term() || appliedIndex >= dueIndex);
    }

    /** Returns when to call {@link #proposeIfDue} next, or {@code otherwise} if that is earlier. */
    public long nextDeadlineNs(final long appliedIndex, final long otherwise) {
        if (!isWaiting(appliedIndex)) {
            return otherwise;
        }
        final long dueNs = clock.whenNs(time.nextStampMs(lookedMs));
        return otherwise - dueNs < 0 ? otherwise : dueNs;
    }
}
