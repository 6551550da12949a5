package io.quorate.node.engine;

import static io.quorate.raft.VoterWallClocks.TOLERANCE_MS;
import static io.quorate.raft.VoterWallClocks.UNKNOWN;

import io.quorate.node.Clocks;
import io.quorate.node.status.NodeLoggerFacade;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.Role;
import io.quorate.session.HistoryState;
import io.quorate.wire.EntryType;
import io.quorate.wire.WallClockEntry;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the log's date right while this member leads, if the state machine needs it. It appends a
 * {@link WallClockEntry} when the date differs from the one that a majority of the voters' clocks
 * agree on. Without such a majority the date only drifts, towards this member's clock. Until the
 * cluster is upgraded it appends nothing, and {@link LogClock} drifts instead.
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
final class ReplicatedClockCorrector {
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

    ReplicatedClockCorrector(final Raft raft, final RaftConfig config, final Clocks clocks,
            final LogClock clock, final TimeAndTimerDispatcher time,
            final NodeLoggerFacade notices) {
        this.raft = raft;
        this.clocks = clocks;
        this.clock = clock;
        date = time.date();
        history = time.history();
        hasLocks = time.isHistoryUsed();
        WallClockEntry.writeLockWaitMs(payload, history.ownLockTimeoutMsMax());
        reports = new ClockCorrectionLogger(raft, config.self(), notices);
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
        if (isNeeded && raft.upgrade().isInLog()) {
            return replayedTerm == raft.term() && date.isSet() && !history.isUndated()
                    && isDateOfOwnClock();
        }
        return clock.isSet() || replayedTerm == raft.term();
    }

    /**
     * Whether this member was just elected and will soon know the date. Requests should then wait,
     * if they can, instead of being refused.
     */
    boolean isAboutToKnow() {
        return isNeeded && raft.role() == Role.LEADER && !isTimeKnown()
                && (ledTerm != raft.term() || clocks.monotonic().nanoTime() - ledNs < waitNs);
    }

    private boolean isDateOfOwnClock() {
        final long stampMs = clock.stampMs();
        return Math.abs(stampMs + date.offsetAt(stampMs) - clocks.wall().time()) <= TOLERANCE_MS;
    }

    /** Checks the date if that is due, after entries were applied; returns how much was done. */
    int checkDate(final long nowNs, final long appliedIndex) {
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
        if (raft.upgrade().isInLog()) {
            return check();
        }
        checkedTerm = raft.term();
        reports.onNotUpgraded(clock.isSet() ? clocks.wall().time() - clock.stampMs() : 0);
        return 0;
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
}
