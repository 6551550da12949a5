package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * The parameters of a cluster under load. The timeouts are long, so that a burst of other work on
 * the machine causes no election.
 */
@State(Scope.Benchmark)
@Measures(settings = {"election-timeout=1s..2s"})
public abstract class LoadParams extends ClusterParams {
    /**
     * How long a load runs before it is measured, whichever command starts it. On two slow cores,
     * commits to Chronicle Queue need 12 s to reach their speed, and have half of it after 7 s.
     */
    public static final int WARMUP_SECONDS = 16;
}
