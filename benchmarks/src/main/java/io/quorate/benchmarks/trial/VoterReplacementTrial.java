package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.node.ChangeAnswer;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.MembershipChange.Wanted;
import io.quorate.raft.Refusal;
import io.quorate.results.run.Measure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.openjdk.jmh.results.Result;

/**
 * Measures one membership change at a time: under an open-loop load, all voters are replaced by as
 * many other nodes, which catch up first. In the end the leader transfers its leadership, as it is
 * no member any more.
 */
public final class VoterReplacementTrial implements RepeatableTrial {
    private final ClusterRig rig;
    private final OpenLoopClient client;
    private final TrialStartWaiter start;
    private Member leader;
    private long changeNs;
    private long gapNs;

    /**
     * Trials on a launched rig that has as many spares as voters.
     *
     * @param ratePerSecond requests that the client issues in a second
     * @param seed          decides when each change begins; see {@link FaultSchedule}
     */
    public VoterReplacementTrial(final ClusterRig rig, final int ratePerSecond, final long seed) {
        this.rig = rig;
        client = new OpenLoopClient(rig, ratePerSecond);
        start = new TrialStartWaiter(rig, ratePerSecond, seed);
    }

    /**
     * Starts the load, and waits until the configuration has the storage identity of each member.
     */
    @Override
    public void prepare() {
        client.start();
        leader = start.await(client::step);
        rig.await("the storage identities of all members", () -> {
            client.step();
            return leader.node().membership().configuration().members().stream()
                    .mapToLong(Configuration.Member::identity).allMatch(identity -> identity != 0)
                    && leader.commitIndex() >= leader.node().membership().index();
        });
    }

    /** Replaces all voters, and waits until the new leader has committed a request. */
    @Override
    public void perform() {
        final long fromNs = System.nanoTime();
        client.watchGaps(fromNs);
        final CompletableFuture<ChangeAnswer> answer = leader.node().change(
                new MembershipChange(leader.node().membership().index(), others()));
        rig.await("the membership change", () -> {
            client.step();
            return answer.isDone();
        });
        changeNs = System.nanoTime() - fromNs;
        requireDone(answer.join());
        client.sufferOutage(() -> 0);
        rig.await("a leader among the new members", () -> {
            client.step();
            final Member successor = rig.leader();
            return successor != null && successor != leader;
        });
        gapNs = client.widestGapNs(System.nanoTime());
    }

    private static void requireDone(final ChangeAnswer answer) {
        if (answer.state() == ChangeState.LOST || answer.code() == Refusal.NOT_LEADER) {
            throw new IllegalStateException("the leader lost its leadership before it had replaced"
                    + " the members, so the change cannot be timed: raise election-timeout, or"
                    + " run on a quieter machine");
        } else if (!answer.isDone()) {
            throw new IllegalStateException("the members were not replaced: " + answer);
        }
    }

    private List<Wanted> others() {
        return rig.members().stream().filter(member -> !leader.isInConfiguration(member.id()))
                .map(member -> new Wanted(member.id(), MemberRole.VOTER,
                        Configuration.DEFAULT_PRIORITY, "")).toList();
    }

    /**
     * Checks that the new members hold all acknowledged commands and applied the same ones.
     *
     * @throws io.quorate.benchmarks.load.SafetyViolation if either check fails
     */
    @Override
    public Result recover() {
        client.drain();
        client.acknowledged().verify();
        return new Result(Map.of(Measure.CHANGE_NS, changeNs, Measure.COMMIT_GAP_NS, gapNs),
                List.of());
    }
}
