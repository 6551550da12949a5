package io.quorate.benchmarks;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.benchmarks.trial.FailoverTrial;
import io.quorate.benchmarks.trial.OpenLoopClient;
import io.quorate.benchmarks.trial.TrialRunner;
import io.quorate.benchmarks.trial.WarmupMode;
import io.quorate.internal.node.config.Units;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How long are writes impossible when the leader fails? The time runs from the fault (t0) until a
 * request issued after it is committed (t7). The requests come at a fixed rate, through the
 * {@code QuorateClient} that applications use.
 *
 * <p>Each crash happens at a random point between two heartbeats, two checks and two requests;
 * neither the leader nor its transport sends anything after it. Restarting the member is not part
 * of the time. A lost write, or two leaders in one term, is an error.
 *
 * <p>docs/measure/what-is-measured.md#choose-the-fault lists the other faults. Only a commit in a
 * later term ends the time.
 *
 * <p>Expect the election timeout to decide nearly all of it: with timeouts of 500 ms to 1 s about
 * 500 ms, or 670 ms with {@code election=random}, whose candidates can tie.
 * With {@code detector.link=tcp} the crash closes the leader's links, and nobody waits. A member
 * with {@code storage=memory} restarts with the log object of before.
 *
 * <p>Each member has a thread of its own. On one thread, a pause of the machine would let the
 * timeouts of all survivors expire at the same moment.
 */
@BenchmarkQuestion("How long are writes impossible when the leader fails?")
@Measures(headline = "failover", ranges = "rate=1.." + OpenLoopClient.RATE_MAX)
public class FailoverTimeBenchmark extends LeaderLossBenchmarkBase {
    @Param({"1000"})
    public int rate;

    /**
     * What happens to the leader, such as {@code crash}, {@code pause} or {@code partition}.
     * DeployedFailover takes {@code kill9} or {@code pause}.
     */
    @Param({"crash"})
    public String fault;

    /** How much longer each trial watches for needless elections, before its fault. */
    @Param({"0"})
    public String calm;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final RigConfig config = config(params, Map.of());
        final WarmupMode path = WarmupMode.ofLabel(warm);
        final Fault struck = FailoverTrial.faultOf(fault);
        rig = ClusterRig.launch(config, RigCustomizer.forFault(struck));
        final FailoverTrial failover = new FailoverTrial(rig, struck, rate, config.seed());
        path.warm(rig, failover);
        failover.watchFor(Units.parseDuration(calm));
        trials = new TrialRunner(failover, params, config.seed());
    }

    @Benchmark
    public void failover() {
        trials.perform();
    }
}
