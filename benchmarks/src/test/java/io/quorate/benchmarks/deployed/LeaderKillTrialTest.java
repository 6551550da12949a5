package io.quorate.benchmarks.deployed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.trial.RepeatableTrial.Result;
import io.quorate.results.run.Measure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@Timeout(600)
class LeaderKillTrialTest {
    @Test
    void killingAMemberThatNoLongerLeadsGivesAMissedTrialAndTheNextOneIsMeasured() {
        try (ProcessCluster cluster = new ProcessCluster(
                ProcessClusterPlan.ofExamples(3).set("election-timeout", "5s..6s"));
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
}
