package io.quorate.internal.node.health;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.ExecutionComparison;
import io.quorate.internal.raft.ExecutionComparison.Difference;
import io.quorate.internal.raft.Raft;

/** Logs and explains what the {@link ExecutionComparison} finds, and stores a divergence. */
final class DivergenceReporter {
    private static final String MANUAL = "docs/operate/repair.md#members-disagree";

    private final ExecutionComparison comparison;
    private final NodeDescription node;
    private boolean isDivergenceLogged;
    private boolean isDisputeLogged;

    DivergenceReporter(final NodeDescription node, final Raft raft) {
        this.node = node;
        comparison = raft.comparison();
        comparison.begin(node.health.stopsIfDiverged(), node.divergence);
    }

    /** Logs what is new. */
    void onCycle() {
        if (comparison.divergence() != null && !isDivergenceLogged) {
            isDivergenceLogged = true;
            if (comparison.isSilenced() && node.divergence == null) {
                node.onDiverged.accept(comparison.divergence());
            }
            node.log.warn(diverged());
        }
        final Difference dispute = comparison.dispute();
        if (dispute != null && !isDisputeLogged) {
            node.log.warn(disputed(dispute));
        }
        isDisputeLogged = dispute != null;
    }

    /** Says how the members disagree; returns an empty text if they do not. */
    String finding() {
        if (comparison.divergence() != null) {
            return "this member " + diverged();
        } else if (comparison.dispute() != null) {
            return "this member " + disputed(comparison.dispute());
        }
        return comparison.divergedPeer() == 0 ? "" : "member " + comparison.divergedPeer()
                + " has executed the log differently from the majority; the majority may be wrong,"
                + " so keep that member's directory, and read " + MANUAL;
    }

    private String diverged() {
        return executed(comparison.divergence()) + " the majority, and "
                + (comparison.isSilenced() ? "no longer answers or leads"
                        : "serves on because health.divergence = alert")
                + "; the majority may be wrong, so keep this member's directory, and read "
                + MANUAL;
    }

    private static String disputed(final Difference where) {
        return executed(where) + " member " + where.member() + ", and no majority has decided which"
                + " is right; both serve on, so keep all directories, and read " + MANUAL;
    }

    private static String executed(final Difference where) {
        return "has executed entries " + where.first() + " to " + where.last()
                + " differently from";
    }
}
