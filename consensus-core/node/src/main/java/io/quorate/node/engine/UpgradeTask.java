package io.quorate.node.engine;

import io.quorate.raft.FormatUpgradeAttempt;
import io.quorate.raft.Raft;

/** One attempt to upgrade the cluster. It completes once the upgrade is committed. */
final class UpgradeTask extends AdminTask<Void> {
    /** False if the task has failed because this member does not lead. */
    boolean isLeader = true;

    private final Raft raft;
    private FormatUpgradeAttempt attempt;

    UpgradeTask(final Raft raft) {
        this.raft = raft;
    }

    @Override
    protected void poll() {
        if (attempt == null) {
            attempt = new FormatUpgradeAttempt(raft);
        }
        switch (attempt.poll()) {
            case UNDER_WAY -> {
                // messages and deadlines end it
            }
            case DONE -> complete(null);
            case REFUSED -> fail(attempt.refusal());
            case NOT_LEADER -> {
                isLeader = false;
                fail("this member does not lead; ask "
                        + (raft.leaderId() == 0 ? "the next leader" : "member " + raft.leaderId())
                        + " to upgrade the cluster");
            }
        }
    }

    @Override
    protected void onStopped() {
        fail("the node has stopped; ask the leader to upgrade the cluster");
    }
}
