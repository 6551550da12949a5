package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.trial.ElectionTrial;
import io.quorate.benchmarks.trial.ElectionTrial.Cause;
import io.quorate.benchmarks.trial.TrialRunner;
import io.quorate.benchmarks.trial.WarmupMode;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How long does a cluster need to have a leader again? The time runs from the leader's crash, or
 * from the start of all members, until a member receives the first message of the new leader:
 * t5 - t0, which is what the Raft thesis measures. The recorded trials also have the times of the
 * suspicion, the candidacy, the election, and the commit of the term's first entry (t6).
 *
 * <p>The cluster is idle; {@link FailoverTimeBenchmark} measures the same for a client. Each crash
 * happens at a random point of the heartbeat interval, and of the check interval if the detector
 * sends checks.
 *
 * <p>Expect the shortest election timeout, counted from the last heartbeat: with timeouts of 500 ms
 * to 1 s about 500 ms less half a heartbeat, and at most a millisecond more for the votes.
 * A cold start waits for a timeout too, after the logs are opened. Each member has a thread of its
 * own, for the reason that {@link FailoverTimeBenchmark} gives.
 */
@BenchmarkQuestion("How long does a cluster need to have a leader again?")
@Measures(headline = "election")
public class ElectionLatencyBenchmark extends LeaderLossBenchmarkBase {
    /** What starts the election: {@code crash} or {@code cold-start}. */
    @Param({"crash"})
    public String cause;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final RigConfig config = config(params, Map.of());
        final Cause why = Cause.ofLabel(cause);
        final WarmupMode path = WarmupMode.ofLabel(warm);
        rig = ClusterRig.launch(config);
        final ElectionTrial election = new ElectionTrial(rig, why, config.seed());
        path.warm(rig, election);
        trials = new TrialRunner(election, params, config.seed());
    }

    @Benchmark
    public void elect() {
        trials.perform();
    }
}
