package io.quorate.benchmarks.deployed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.trial.RepeatableTrial.Result;
import io.quorate.node.NodeCounter;
import io.quorate.results.run.Measure;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@Timeout(600)
class LeaderKillTrialTest {
    @Test
    void killingAMemberThatNoLongerLeadsGivesAMissedTrialAndTheNextOneIsMeasured() {
        try (ProcessCluster cluster = patientCluster();
                LeaderKillTrial kills = new LeaderKillTrial(cluster, 42)) {
            kills.prepare();
            final int victim = cluster.leaderId();
            cluster.strike(victim, Fault.PAUSE);
            cluster.await("another member leads",
                    () -> cluster.leaderId() != 0 && cluster.leaderId() != victim);
            cluster.mend(victim, Fault.PAUSE);

            kills.perform();
            assertEquals(Result.MISSED, kills.recover());

            kills.prepare();
            kills.perform();
            assertTrue(kills.recover().times().get(Measure.FAILOVER_NS) > 0);
        }
    }

    /** The other follower is paused, so the one that suspects the leader cannot stand yet. */
    @Test
    void killingALeaderThatIsSuspectedAlreadyGivesAMissedTrial() {
        try (ProcessCluster cluster = patientCluster();
                LeaderKillTrial kills = new LeaderKillTrial(cluster, 42)) {
            kills.prepare();
            final int victim = cluster.leaderId();
            final int suspicious = victim % 3 + 1;
            final int other = suspicious % 3 + 1;
            final long beforeNs = cluster.counter(suspicious, NodeCounter.LEADER_SUSPECTED_NS);
            cluster.strike(other, Fault.PAUSE);
            cluster.strike(victim, Fault.PAUSE);
            cluster.await("a follower suspects the leader",
                    () -> cluster.counter(suspicious, NodeCounter.LEADER_SUSPECTED_NS) != beforeNs);

            final CompletableFuture<Void> resumed = cluster.member(victim).handle().onExit()
                    .thenRun(() -> cluster.mend(other, Fault.PAUSE));
            kills.perform();
            resumed.join();
            assertEquals(Result.MISSED, kills.recover());
        }
    }

    /** Its timeout is so long that a busy machine causes no election. */
    private static ProcessCluster patientCluster() {
        return new ProcessCluster(
                ProcessClusterPlan.ofExamples(3).set("election-timeout", "5s..6s"));
    }
}
