package io.quorate.benchmarks.deployed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.benchmarks.trial.RepeatableTrial.Result;
import io.quorate.node.NodeCounter;
import io.quorate.results.run.Measure;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@Timeout(600)
class LeaderFaultTrialTest {
    @Test
    void killingAMemberThatNoLongerLeadsGivesAMissedTrialAndTheNextOneIsMeasured() {
        try (ProcessCluster cluster = patientCluster();
                LeaderFaultTrial kills = trial(cluster, Fault.KILL9)) {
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
                LeaderFaultTrial kills = trial(cluster, Fault.KILL9)) {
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

    @Test
    void aPausedLeaderIsReplacedOnlyAfterTheTimeoutAndThenRunsAgain() {
        try (ProcessCluster cluster = patientCluster();
                LeaderFaultTrial pauses = trial(cluster, Fault.PAUSE)) {
            pauses.prepare();
            final MemberProcess victim = cluster.awaitLeader();
            final long pid = victim.pid();
            pauses.perform();

            assertTrue(pauses.recover().times().get(Measure.FAILOVER_NS) > 4_000_000_000L);
            assertTrue(victim.runs());
            assertEquals(pid, victim.pid());
        }
    }

    private static LeaderFaultTrial trial(final ProcessCluster cluster, final Fault fault) {
        return new LeaderFaultTrial(cluster, fault, FaultSchedule.of(50_000_000), 0, 42);
    }

    /** Its timeout is so long that a busy machine causes no election. */
    private static ProcessCluster patientCluster() {
        return new ProcessCluster(
                ProcessClusterPlan.ofExamples(3).set("election-timeout", "5s..6s"));
    }
}
