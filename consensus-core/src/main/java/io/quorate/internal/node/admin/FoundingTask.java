package io.quorate.internal.node.admin;

import io.quorate.internal.node.status.MemberReport;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.raft.Configuration.Member;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * An order to found the cluster. It completes when the cluster has committed its first entry, even
 * if that takes several elections, as it can while members are starting on a busy host.
 */
final class FoundingTask extends AdminTask<Void> {
    /** How many of the longest election timeouts the first commit may take. */
    private static final int TIMEOUTS = 20;

    private final int self;
    private final long patienceNs;
    private final Raft raft;
    private final Set<Integer> without;
    private final LongSupplier nowNs;
    private final Supplier<MemberReport> report;
    private boolean isBegun;
    private long emptyNs;                                // when the log was last seen empty

    /** @param without the members that need not answer */
    FoundingTask(final RaftConfig config, final Raft raft, final Set<Integer> without,
            final LongSupplier nowNs, final Supplier<MemberReport> report) {
        self = config.self();
        patienceNs = TIMEOUTS * config.electionTimeoutNsMax();
        this.raft = raft;
        this.without = without;
        this.nowNs = nowNs;
        this.report = report;
    }

    /** Replaces an order that still waits for answers, so that no stale one takes effect later. */
    @Override
    protected boolean waitsFor(final AdminTask<?> underWay) {
        if (raft.lastIndex() == 0) {
            raft.founding().withdrawOrder();
            ((FoundingTask) underWay).fail("a later order to found the cluster has replaced this"
                    + " one");
        }
        return true;
    }

    @Override
    protected void poll() {
        if (isDone) {
            return;
        }
        if (raft.lastIndex() == 0) {
            emptyNs = nowNs.getAsLong();
        }
        if (!isBegun) {
            isBegun = true;
            final String obstacle = order();
            if (obstacle != null) {
                fail("no cluster was founded: " + obstacle);
            }
        } else if (raft.commitIndex() > 0) {
            raft.founding().withdrawOrder();
            complete(null);
        } else if (nowNs.getAsLong() - emptyNs > patienceNs) {
            fail("a leader was elected, but this member knows of no commit; the members go on"
                    + " founding the cluster once a majority of them reach each other");
        } else if (raft.lastIndex() == 0 && !raft.founding().isOrderOpen()) {
            raft.founding().withdrawOrder();
            fail("no cluster was founded: " + report.get().whyNotFounded(without));
        }
    }

    /** Gives the order, and returns null; or else why it is refused. */
    private String order() {
        final List<Member> listed = raft.configuration().members();
        final List<Integer> others = listed.stream().map(Member::id).filter(id -> id != self)
                .toList();
        final List<Member> voters = listed.stream().filter(Member::isVoter).toList();
        final long left = voters.stream().filter(voter -> !without.contains(voter.id())).count();
        if (raft.lastIndex() > 0) {
            return "member " + self + " has a log, so its cluster already exists";
        } else if (raft.leaderId() != 0) {
            return "member " + raft.leaderId() + " is the leader, so the cluster already exists";
        } else if (!others.containsAll(without)) {
            return "member " + self + " can leave out only members of " + others + ", not "
                    + without;
        } else if (left <= voters.size() / 2 && !without.isEmpty()) {
            return "it needs " + (voters.size() / 2 + 1) + " of the " + voters.size()
                    + " listed voters; start more of them, and leave out fewer";
        }
        return raft.founding().order(without) ? null : "member " + self + " is not a voter"
                + " according to its own settings; ask a voter instead";
    }

    @Override
    protected void onStopped() {
        fail("member " + self + " has stopped; ask the others whether the cluster was founded");
    }
}
