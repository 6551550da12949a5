package io.quorate.node.engine;

import static io.quorate.raft.VoterWallClocks.TOLERANCE_MS;
import static io.quorate.raft.VoterWallClocks.UNKNOWN;

import io.quorate.node.status.NodeLoggerFacade;
import io.quorate.raft.Raft;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Logs what a leader does to the log's date, and why it cannot set it right. */
final class ClockCorrectionLogger {
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long NOTABLE_MS = 10 * TOLERANCE_MS;

    private final Raft raft;
    private final int self;
    private final NodeLoggerFacade notices;
    private boolean isAlone;                             // as last logged
    private boolean hasWarned;                           // in this term
    private long warnedNs;
    private boolean hasAdvisedUpgrade;

    ClockCorrectionLogger(final Raft raft, final int self, final NodeLoggerFacade notices) {
        this.raft = raft;
        this.self = self;
        this.notices = notices;
    }

    /** Resets the warnings at the start of a term as leader. */
    void begin() {
        isAlone = false;
        hasWarned = false;
        hasAdvisedUpgrade = false;
    }

    void onAgreement() {
        if (isAlone) {
            isAlone = false;
            notices.info("sees that the clocks of a majority of the voters agree again");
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
        notices.warn("is alone with its clock, as no majority of the voters agrees on the date"
                + " within " + seconds(TOLERANCE_MS) + " (" + others + "); the log's date only"
                + " drifts towards this clock, by 3 s a minute: synchronize the hosts' clocks");
    }

    private String describe(final int id, final long ownMs, final long nowNs) {
        final long readingMs = raft.clocks().readingOf(id, nowNs);
        return "member " + id
                + (readingMs == UNKNOWN ? " tells no time" : " is " + distance(ownMs - readingMs));
    }

    /**
     * Logs a large correction of the log's date, which lagged {@code behindMs} behind the voters.
     */
    void onCorrection(final long behindMs) {
        if (behindMs > TOLERANCE_MS) {
            notices.info("sets the log's date forward by " + seconds(behindMs)
                    + ", to that of a majority of the voters' clocks");
        } else if (-behindMs > NOTABLE_MS) {
            notices.warn("sees that the log's date is " + distance(behindMs) + " of the voters'"
                    + " clocks; it never runs backwards, and loses 3 s a minute until it is right");
        }
    }

    /**
     * Logs the advice to upgrade the cluster if the log's date lags far behind this member's clock.
     * Logs it at most once a term.
     */
    void onNotUpgraded(final long behindMs) {
        if (behindMs > NOTABLE_MS && !hasAdvisedUpgrade) {
            hasAdvisedUpgrade = true;
            notices.warn("sees that the log's date is " + distance(behindMs) + " its clock, and"
                    + " gains only 3 s a minute; `quorate client FILE upgrade` lets it jump");
        }
    }

    /** Warns that the new history, which this leader has just dated, delays locks. */
    void onLockWait(final long waitMs) {
        notices.warn("begins a new history, and grants no lock for at least " + seconds(waitMs)
                + " (locks.max-timeout), because owners of the old history may still trust theirs;"
                + " if they have all stopped, `quorate client FILE locks --end-wait` ends that");
    }

    private static String distance(final long behindMs) {
        return seconds(Math.abs(behindMs)) + (behindMs > 0 ? " behind" : " ahead");
    }

    private static String seconds(final long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1000.0);
    }
}
