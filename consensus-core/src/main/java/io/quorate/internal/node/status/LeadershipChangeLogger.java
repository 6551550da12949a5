package io.quorate.internal.node.status;

import io.quorate.internal.raft.LeaderLoss;
import io.quorate.raft.Role;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Logs who leads, in which term, and why the leader before is no longer followed. */
final class LeadershipChangeLogger {
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final Supplier<LeaderLoss> lastLoss;
    private final long leaderlessNsMax;
    private final Supplier<?> explanation;
    private final NodeLog log;
    private long reportedLosses;
    private Role reportedRole = Role.FOLLOWER;
    private long reportedTerm;
    private int reportedId;
    private long leaderlessWarningNs;    // when to warn that there is no leader
    private long leaderlessNs;           // since when there is none

    /**
     * Creates the observer of one member.
     *
     * @param lastLoss        returns the newest loss of a leader, or null
     * @param leaderlessNsMax how long there may be no leader without a warning
     * @param explanation     asked for the reason when that is exceeded
     */
    LeadershipChangeLogger(final int self, final Supplier<LeaderLoss> lastLoss,
            final long leaderlessNsMax, final long nowNs, final Supplier<?> explanation,
            final NodeLog log) {
        this.self = self;
        this.lastLoss = lastLoss;
        this.leaderlessNsMax = leaderlessNsMax;
        this.explanation = explanation;
        this.log = log;
        leaderlessNs = nowNs;
        leaderlessWarningNs = nowNs + leaderlessNsMax;
    }

    /**
     * Logs what has changed since the last call.
     *
     * @param losses how many leaders were lost so far, which reveals one that came and went
     */
    void report(final long nowNs, final Role role, final long term, final int leaderId,
            final long losses) {
        if (leaderId != 0 || losses != reportedLosses) {
            reportedLosses = losses;
            leaderlessNs = nowNs;
            leaderlessWarningNs = nowNs + leaderlessNsMax;
        }
        if (leaderId == 0) {
            if (role != reportedRole || term != reportedTerm) {
                log.log(Level.DEBUG, "is ", role, " in term ", term, " and knows no leader");
            }
            warnIfLeaderless(nowNs);
        } else if (leaderId != reportedId || term != reportedTerm) {
            log.info(leaderId == self ? "leads"
                    : NodeLog.join("follows member ", leaderId), " in term ", term, before());
        }
        reportedRole = role;
        reportedTerm = term;
        reportedId = leaderId;
    }

    private void warnIfLeaderless(final long nowNs) {
        if (nowNs - leaderlessWarningNs >= 0) {
            leaderlessWarningNs = nowNs + REPEAT_NS;
            log.warn("has had no leader for ",
                    TimeUnit.NANOSECONDS.toMillis(nowNs - leaderlessNs), " ms", before(),
                    System.lineSeparator(), explanation.get());
        }
    }

    private String before() {
        final LeaderLoss loss = lastLoss.get();
        return loss == null ? "" : NodeLog.join("; previously, member ", loss.leaderId(),
                " led term ", loss.term(), ", until ", describe(loss));
    }

    private static String describe(final LeaderLoss loss) {
        return switch (loss.reason()) {
            case NEWER_TERM -> "a newer term began";
            case TRANSFER -> "it transferred leadership";
            case LEADER_SILENT -> NodeLog.join("it was silent for ",
                    TimeUnit.NANOSECONDS.toMillis(loss.silentNs()), " ms");
            case LEADER_PROCESS_ENDED -> "its process ended";
            case LEADER_RESIGNED -> "it gave up";
            case QUORUM_LOST -> "it had no contact with a majority";
            case REPLICATION_STALLED -> "no majority received its entries";
            case STATE_MACHINE_HANGS -> "its state machine was stuck in a call";
            case DIVERGED -> "its state differs from that of the majority";
            case LOG_DAMAGED -> "its log was found damaged";
            case NO_LONGER_VOTER -> "it was no longer a voter";
            default -> loss.reason().name();     // the others occur only while there is no leader
        };
    }
}
