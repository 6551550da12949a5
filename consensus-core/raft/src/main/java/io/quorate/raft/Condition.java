package io.quorate.raft;

import io.quorate.Internal;

/** @deprecated use {@link RaftStatusView}, and the methods of {@link Raft} that these call */
@Deprecated
@Internal
public final class Condition extends RaftStatusView {
    Condition(final Raft raft) {
        super(raft);
    }

    public void judge(final Fitness judged) {
        raft.onFitness(judged);
    }

    public Fitness fitness() {
        return raft.state.fitness();
    }

    public void onConnectionLost(final int memberId) {
        raft.onConnectionLost(memberId);
    }

    public boolean isDegraded() {
        return raft.troubles().isDegraded();
    }

    public int memberWithLog() {
        return raft.founding().logHolder();
    }

    public void startTransferTimer(final long nowNs) {
        raft.startTransferTimer(nowNs);
    }
}
