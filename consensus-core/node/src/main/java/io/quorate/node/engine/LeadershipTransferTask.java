package io.quorate.node.engine;

import io.quorate.raft.Raft;
import io.quorate.raft.Refusal;
import io.quorate.raft.TransferOutcome;

/** A transfer of leadership. One that comes while another is under way is refused. */
final class LeadershipTransferTask extends AdminTask<TransferOutcome> {
    private final Raft raft;
    private final int toId;
    private boolean isBegun;

    /** Creates a transfer to that member; 0 for the best one. */
    LeadershipTransferTask(final Raft raft, final int toId) {
        this.raft = raft;
        this.toId = toId;
    }

    @Override
    protected boolean waitsFor(final AdminTask<?> underWay) {
        refuse(Refusal.TRANSFER_IN_FLIGHT);
        return false;
    }

    @Override
    protected void poll() {
        if (!isBegun) {
            isBegun = true;
            final long attempt = raft.transfer(toId);
            if (attempt < 0) {
                refuse(attempt);
            }
        } else if (raft.transferOutcome() != TransferOutcome.UNDER_WAY) {
            complete(raft.transferOutcome());
        }
    }

    private void refuse(final long code) {
        fail("leadership was not transferred: " + Refusal.name(code));
    }

    @Override
    protected void onStopped() {
        fail("the node has stopped while it transferred leadership");
    }
}
