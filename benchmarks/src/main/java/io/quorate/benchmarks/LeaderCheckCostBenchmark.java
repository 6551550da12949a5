package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import org.openjdk.jmh.annotations.Param;

/**
 * What do leader checks cost in commits? {@link CommitThroughputBenchmark}, which is its baseline,
 * with followers that check their leader every {@code checkIntervalMs}. A check may take as long as
 * the shortest election timeout, so that no pause of the machine deposes the leader.
 */
@BenchmarkQuestion("How much commit throughput do frequent leader checks cost?")
@Measures(settings = "detector=leader-check")
public class LeaderCheckCostBenchmark extends CommitThroughputBenchmark {
    /** With 0 there are no checks. */
    @Param({"10"})
    public double checkIntervalMs;
}
