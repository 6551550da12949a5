package io.quorate.benchmarks;

import java.util.Map;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * What do leader checks cost in commits? {@link CommitThroughputBenchmark}, which is its baseline,
 * with followers that check their leader every {@code checkIntervalMs}. A check may take as long as
 * the shortest election timeout, so that no pause of the machine deposes the leader.
 */
@BenchmarkQuestion("How much commit throughput do frequent leader checks cost?")
public class LeaderCheckCostBenchmark extends CommitThroughputBenchmark {
    /** With 0 there are no checks. */
    @Param({"10"})
    public int checkIntervalMs;

    @Override
    Map<String, String> settings(final BenchmarkParams params) {
        final Map<String, String> settings = super.settings(params);
        if (checkIntervalMs != 0) {
            settings.put("detector", "leader-check");
            settings.put("checkTimeoutMs", Integer.toString(electionTimeoutMinMs));
        }
        return settings;
    }
}
