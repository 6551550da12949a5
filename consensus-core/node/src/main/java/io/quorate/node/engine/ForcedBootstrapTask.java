package io.quorate.node.engine;

import io.quorate.node.status.BootstrapBlockedReport;
import io.quorate.raft.Raft;
import java.util.ArrayList;
import java.util.List;

/**
 * An order to found the cluster without its silent members. It completes when the cluster has
 * committed its first entry. Orders that come while one is under way share its outcome.
 */
final class ForcedBootstrapTask extends AdminTask<Void> {
    private final int self;
    private final Raft raft;
    private final List<ForcedBootstrapTask> sharing = new ArrayList<>(List.of(this));
    private boolean isBegun;

    ForcedBootstrapTask(final int self, final Raft raft) {
        this.self = self;
        this.raft = raft;
    }

    @Override
    protected boolean waitsFor(final AdminTask<?> underWay) {
        ((ForcedBootstrapTask) underWay).sharing.add(this);
        return false;
    }

    @Override
    protected void poll() {
        if (!isBegun) {
            isBegun = true;
            if (!raft.founding().order()) {
                end("no cluster was founded: " + whyNoOrder());
            }
        } else if (raft.commitIndex() > 0) {
            sharing.forEach(order -> order.complete(null));
        } else if (raft.lastIndex() > 0 && raft.leaderId() == 0) {
            end("a leader was elected and lost before its first commit; the members that have its"
                    + " log go on by themselves");
        } else if (raft.lastIndex() == 0 && !raft.founding().isOrderOpen()) {
            raft.founding().withdrawOrder();
            end("no cluster was founded: " + new BootstrapBlockedReport(self, raft).refusal());
        }
    }

    private String whyNoOrder() {
        if (raft.lastIndex() > 0) {
            return "member " + self + " has a log, so its cluster exists already";
        }
        return raft.leaderId() != 0
                ? "member " + raft.leaderId() + " leads, so the cluster exists already"
                : "member " + self + " is no voter by its own file; ask one that is";
    }

    @Override
    protected void onStopped() {
        end("member " + self + " has stopped; ask the others whether the cluster was founded");
    }

    private void end(final String failure) {
        sharing.forEach(order -> order.fail(failure));
    }
}
