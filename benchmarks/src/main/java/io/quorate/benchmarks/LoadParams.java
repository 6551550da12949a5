package io.quorate.benchmarks;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * The parameters of a cluster under load. The timeouts are long, so that a burst of other work on
 * the machine causes no election.
 */
@State(Scope.Benchmark)
public abstract class LoadParams extends ClusterParams {
    /**
     * How long a load runs before it is measured, whichever command starts it. On two slow cores,
     * commits to Chronicle Queue need 12 s to reach their speed, and have half of it after 7 s.
     */
    public static final int WARMUP_SECONDS = 16;

    @Param({"50"})
    public double heartbeatMs;

    @Param({"1000"})
    public double electionTimeoutMinMs;

    @Param({"2000"})
    public double electionTimeoutMaxMs;

    @Param({"inline"})
    public String threading;
}
