package io.quorate.internal.node.time;

import static io.quorate.internal.raft.VoterWallClocks.TOLERANCE_MS;
import static io.quorate.internal.raft.VoterWallClocks.UNKNOWN;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.WallClockEntry;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sessions.HistoryState;
import io.quorate.node.Clocks;
import io.quorate.raft.Role;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the log's date right while this member leads, if the state machine needs it. It appends a
 * {@link WallClockEntry} when the date differs from the one that a majority of the voters' clocks
 * agree on. Without such a majority the date only drifts, towards this member's clock.
 *
 * <p>A new history always gets such an entry before its first command, so that the state machine
 * never goes on from the date of the state that has survived.
 *
 * <p>It also tells a new leader when it may stamp entries: see {@link #isTimeKnown}.
 *
 * <p><b>The date is an offset to the log's time stamps.</b> Stamps measure durations. The date is a
 * stamp plus an offset, which a leader changes by an entry, and only if the state machine needs the
 * date ({@code ReplicatedClockCorrector}, {@code ReplicatedWallClock}). Followers add their wall
 * clock to one acknowledgement of each heartbeat round, so a new leader knows the clocks when its
 * first entry commits. A jump can never be taken back, so it needs a majority within one second
 * ({@code VoterWallClocks}). A drift needs one entry, as members compute it from the stamps. A new
 * leader stamps nothing before it has applied its predecessors' entries: one of them may relate the
 * date to stamps that are hours behind its own.
 */
public final class ReplicatedClockCorrector {
    private static final long BEHIND_MS_MAX = 100;
    /** Wider, because a reading that was delayed makes the date seem ahead. */
    private static final long AHEAD_MS_MAX = 500;

    private final Raft raft;
    private final Clocks clocks;
    private final LogClock clock;
    private final ReplicatedWallClock date;
    private final HistoryState history;
    private final ClockCorrectionLogger reports;
    private final boolean isNeeded;
    private final boolean hasLocks;
    private final long intervalNs;
    private final long waitNs;                           // for clocks that agree
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[WallClockEntry.HISTORY_LENGTH]);
    private long ledTerm;                      // the last that this member has led
    private long ledNs;                        // since when
    private long replayedTerm;                 // led, and all entries of earlier terms are applied
    private long checkedTerm;                  // led, and the date was checked
    private long entryIndex;                   // of the newest date in that term
    private long agreedNs;
    private long dueNs;

    public ReplicatedClockCorrector(final Raft raft, final RaftConfig config, final Clocks clocks,
            final LogClock clock, final TimeAndTimerDispatcher time,
            final NodeLog log) {
        this.raft = raft;
        this.clocks = clocks;
        this.clock = clock;
        date = time.date();
        history = time.history();
        hasLocks = time.isHistoryUsed();
        WallClockEntry.writeLockWaitMs(payload, history.ownLockTimeoutMsMax());
        reports = new ClockCorrectionLogger(raft, config.self(), log);
        isNeeded = time.isNeeded();
        intervalNs = config.heartbeatNs();
        waitNs = config.electionTimeoutNsMin();
        if (isNeeded) {
            raft.clocks().readFrom(clocks.wall()::time);
        }
    }

    /**
     * Returns whether this leader knows the log's time well enough to stamp entries. After a
     * restart it must first apply a stamped entry, or the outage would expire sessions. If the
     * state machine needs the date, it must first apply all entries of earlier leaders. If that
     * date differs from its own clock, it must also ask the voters.
     */
    boolean isTimeKnown() {
        if (checkedTerm == raft.term()) {
            return true;
        }
        if (isNeeded) {
            return replayedTerm == raft.term() && date.isSet() && !history.isUndated()
                    && isDateOfOwnClock();
        }
        return clock.isSet() || replayedTerm == raft.term();
    }

    /**
     * Whether this member was just elected and will soon know the date. Requests should then wait,
     * if they can, instead of being refused.
     */
    public boolean isAboutToKnow() {
        return isNeeded && raft.role() == Role.LEADER && !isTimeKnown()
                && (ledTerm != raft.term() || clocks.monotonic().nanoTime() - ledNs < waitNs);
    }

    private boolean isDateOfOwnClock() {
        final long stampMs = clock.stampMs();
        return Math.abs(stampMs + date.offsetAt(stampMs) - clocks.wall().time()) <= TOLERANCE_MS;
    }

    /** Checks the date if that is due, after entries were applied; returns how much was done. */
    public int checkDate(final long nowNs, final long appliedIndex) {
        if (raft.role() != Role.LEADER || !hasReplayed(nowNs, appliedIndex)) {
            return 0;
        }
        if (!isNeeded) {
            checkedTerm = raft.term();
            return 0;
        }
        if (appliedIndex < entryIndex || checkedTerm == raft.term() && nowNs - dueNs < 0) {
            return 0;
        }
        dueNs = nowNs + intervalNs;
        return check();
    }

    private boolean hasReplayed(final long nowNs, final long appliedIndex) {
        if (ledTerm != raft.term()) {
            ledTerm = raft.term();
            ledNs = nowNs;
        }
        if (replayedTerm != raft.term() && raft.compaction()
                .termAt(Math.min(appliedIndex + 1, raft.lastIndex())) == raft.term()
                && !isHistoryToBegin(appliedIndex)) {
            replayedTerm = raft.term();
            entryIndex = 0;
            agreedNs = nowNs;
            reports.begin();
        }
        return replayedTerm == raft.term();
    }

    /** Whether a forced configuration follows the applied entries. It may be this leader's own. */
    private boolean isHistoryToBegin(final long appliedIndex) {
        for (long index = raft.configurationIndex(); index > appliedIndex;
                index = raft.compaction().configurationIndexAsOf(index - 1)) {
            if (raft.membership().asOf(index).isForced()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Compares the log's date with the voters' clocks. Reads the time stamp last, so that a pause
     * between the readings cannot put the date ahead.
     */
    private int check() {
        final long nowNs = clocks.monotonic().nanoTime();
        final long ownMs = clocks.wall().time();
        final long agreedMs = raft.clocks().agreedMs(ownMs, nowNs);
        if (agreedMs != UNKNOWN) {
            agreedNs = nowNs;
            reports.onAgreement();
            return correct(agreedMs, true);
        }
        if (nowNs - agreedNs > waitNs || raft.clocks().areAllKnown(nowNs)) {
            reports.onAlone(ownMs, nowNs);
            return correct(ownMs, false);
        }
        return 0;
    }

    private int correct(final long dateMs, final boolean isAgreed) {
        final long stampMs = clock.newStampMs();
        final long offsetMs = dateMs - stampMs;
        final long behindMs = offsetMs - date.offsetAt(stampMs);
        final long targetBehindMs = offsetMs - date.targetOffsetMs();
        if (date.isSet() && !history.isUndated()
                && targetBehindMs <= BEHIND_MS_MAX && -targetBehindMs <= AHEAD_MS_MAX
                && !(isAgreed && behindMs > BEHIND_MS_MAX)) {
            checkedTerm = raft.term();
            return 0;
        }
        WallClockEntry.write(payload, stampMs, offsetMs, isAgreed);
        entryIndex = raft.propose(EntryType.DATE, payload, 0,
                history.isUndated() ? WallClockEntry.HISTORY_LENGTH : WallClockEntry.LENGTH);
        if (entryIndex < 0) {
            return 0;                                    // no room: it is tried again
        }
        checkedTerm = raft.term();
        if (isAgreed && clock.hasStamps()) {
            reports.onCorrection(behindMs);
        }
        if (hasLocks && history.isUndated()) {
            reports.onLockWait(history.ownLockTimeoutMsMax());
        }
        return 1;
    }

    /** Logs what a leader does to the log's date, and why it cannot set it right. */
    private static final class ClockCorrectionLogger {
        private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);
        private static final long NOTABLE_MS = 10 * TOLERANCE_MS;

        private final Raft raft;
        private final int self;
        private final NodeLog log;
        private boolean isAlone;                             // as last logged
        private boolean hasWarned;                           // in this term
        private long warnedNs;

        ClockCorrectionLogger(final Raft raft, final int self, final NodeLog log) {
            this.raft = raft;
            this.self = self;
            this.log = log;
        }

        /** Resets the warnings at the start of a term as leader. */
        void begin() {
            isAlone = false;
            hasWarned = false;
        }

        void onAgreement() {
            if (isAlone) {
                isAlone = false;
                log.info("sees that the clocks of a majority of the voters agree again");
            }
        }

        /** Warns, at most once a minute, that no majority of the voters' clocks agree. */
        void onAlone(final long ownMs, final long nowNs) {
            if (isAlone || hasWarned && nowNs - warnedNs < REPEAT_NS) {
                return;
            }
            isAlone = true;
            hasWarned = true;
            warnedNs = nowNs;
            final String others = raft.configuration().members().stream()
                    .filter(member -> member.isVoter() && member.id() != self)
                    .map(member -> describe(member.id(), ownMs, nowNs))
                    .collect(Collectors.joining(", "));
            log.warn("cannot confirm its clock, because no majority of the voters agrees on the"
                    + " date within " + seconds(TOLERANCE_MS) + " (" + others + "); the replicated"
                    + " date only drifts towards this member's clock, by 3 s per minute:"
                    + " synchronize the hosts' clocks");
        }

        private String describe(final int id, final long ownMs, final long nowNs) {
            final long readingMs = raft.clocks().readingOf(id, nowNs);
            return "member " + id
                    + (readingMs == UNKNOWN ? " has not reported its time"
                            : " is " + distance(ownMs - readingMs));
        }

        /**
         * Logs a large correction of the log's date, which lagged {@code behindMs} behind the
         * voters.
         */
        void onCorrection(final long behindMs) {
            if (behindMs > TOLERANCE_MS) {
                log.info("moves the replicated date forward by " + seconds(behindMs)
                        + ", to match a majority of the voters' clocks");
            } else if (-behindMs > NOTABLE_MS) {
                log.warn("sees that the replicated date is "
                        + distance(behindMs) + " of the voters' clocks; the date never runs"
                        + " backwards, so it loses 3 s per minute until it is correct");
            }
        }

        /** Warns that the new history, which this leader has just dated, delays locks. */
        void onLockWait(final long waitMs) {
            log.warn("begins a new history, and will not grant locks for at least "
                    + seconds(waitMs)
                    + " (locks.max-timeout), because owners from the old history may still rely on"
                    + " their locks; if they have all stopped, `quorate client FILE locks"
                    + " --end-wait` ends the wait");
        }

        private static String distance(final long behindMs) {
            return seconds(Math.abs(behindMs)) + (behindMs > 0 ? " behind" : " ahead");
        }

        private static String seconds(final long ms) {
            return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
        }
    }
}
