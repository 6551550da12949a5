package io.quorate.node.status;

import io.quorate.raft.Role;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Logs who leads, in which term, and why the leader before is no longer followed. {@link #onCycle}
 * only notes a change; {@link #report} logs it later, so that no election waits for it.
 */
final class LeadershipChangeLogger {
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final Reasons reasons;
    private final long leaderlessNsMax;
    private final Supplier<?> explanation;
    private final LazyLogSink log;
    private Role role = Role.FOLLOWER;
    private long term;
    private int leaderId;
    private int lostId;                  // the leader before; 0 if there was none
    private long lostTerm;
    private String reason = "";
    private Role reportedRole = Role.FOLLOWER;
    private long reportedTerm;
    private int reportedId;
    private long leaderlessWarningNs;    // when to warn that there is no leader
    private long leaderlessNs;           // since when there is none
    private boolean hadLeader;           // since the last report

    /** Tells why a leader is no longer followed. */
    @FunctionalInterface
    interface Reasons {
        /** Returns why the leader was lost, as text that completes "the leader led until ...". */
        String explain(Role role, int leaderId, Role newRole, boolean isNewerTerm);
    }

    /**
     * Creates the observer of one member.
     *
     * @param reasons         tells why a leader was lost
     * @param leaderlessNsMax how long there may be no leader without a warning
     * @param explanation     asked for the reason when that is exceeded
     */
    LeadershipChangeLogger(final int self, final Reasons reasons, final long leaderlessNsMax,
            final long nowNs, final Supplier<?> explanation, final LazyLogSink log) {
        this.self = self;
        this.reasons = reasons;
        this.leaderlessNsMax = leaderlessNsMax;
        this.explanation = explanation;
        this.log = log;
        leaderlessNs = nowNs;
        leaderlessWarningNs = nowNs + leaderlessNsMax;
    }

    /** Notes a change of leadership; called in each cycle, and cheap. */
    void onCycle(final Role newRole, final long newTerm, final int newLeaderId) {
        if (newRole == role && newTerm == term && newLeaderId == leaderId) {
            return;
        }
        if (leaderId != 0 && (newLeaderId != leaderId || newTerm != term)) {
            lostId = leaderId;
            lostTerm = term;
            reason = reasons.explain(role, leaderId, newRole, newTerm > term);
        }
        hadLeader |= leaderId != 0;
        role = newRole;
        term = newTerm;
        leaderId = newLeaderId;
    }

    /** Logs what has changed since the last call. */
    void report(final long nowNs) {
        if (leaderId != 0 || hadLeader) {
            hadLeader = false;
            leaderlessNs = nowNs;
            leaderlessWarningNs = nowNs + leaderlessNsMax;
        }
        if (leaderId == 0) {
            if (role != reportedRole || term != reportedTerm) {
                log.log(Level.DEBUG, "is ", role, " in term ", term, " and knows no leader");
            }
            warnIfLeaderless(nowNs);
        } else if (leaderId != reportedId || term != reportedTerm) {
            log.log(Level.INFO, leaderId == self ? "leads"
                    : LazyLogSink.join("follows member ", leaderId), " in term ", term, before());
        }
        reportedRole = role;
        reportedTerm = term;
        reportedId = leaderId;
    }

    private void warnIfLeaderless(final long nowNs) {
        if (nowNs - leaderlessWarningNs >= 0) {
            leaderlessWarningNs = nowNs + REPEAT_NS;
            log.log(Level.WARNING, "has had no leader for ",
                    TimeUnit.NANOSECONDS.toMillis(nowNs - leaderlessNs), " ms", before(),
                    System.lineSeparator(), explanation.get());
        }
    }

    private String before() {
        return lostId == 0 ? "" : LazyLogSink.join("; before, member ", lostId,
                " led term ", lostTerm, ", until ", reason);
    }
}
