package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.trial.TrialRunner;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;

/**
 * The parameters and steps of benchmarks in which a leader is lost, trial after trial. Those of the
 * failure detectors correspond to the settings of the same names in docs/reference/settings.md;
 * each detector ignores those of the others. With {@code evidence=connection} members also have the
 * TCP links of {@code detector.link = tcp}, and a crash closes them.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 40)
@Measures(traits = Trait.STOPS_LEADER, trialSeconds = 0.4)
public abstract class LeaderLossBenchmarkBase extends ClusterParams {
    @Param({"10"})
    public double heartbeatMs;

    @Param({"50"})
    public double electionTimeoutMinMs;

    @Param({"100"})
    public double electionTimeoutMaxMs;

    @Param({"thread-per-node"})
    public String threading;

    /**
     * What a fork runs before its first trial, from cold to warm: {@code none}, {@code commits},
     * {@code elections} or {@code hot}.
     */
    @Param({"commits"})
    public String warm;

    @Param({"election-timeout"})
    public String detector;

    @Param({"10"})
    public double checkIntervalMs;

    @Param({"30"})
    public double checkTimeoutMs;

    @Param({"3"})
    public int checkRetries;

    @Param({"8"})
    public int phiThreshold;

    @Param({"3"})
    public int rttLosses;

    @Param({"ranked"})
    public String election;

    @Param({"timeout"})
    public String evidence;

    ClusterRig rig;
    TrialRunner trials;

    @Setup(Level.Invocation)
    public void prepare() {
        trials.prepare();
    }

    @TearDown(Level.Invocation)
    public void recover(final IterationParams iteration) {
        trials.recover(iteration);
    }

    @TearDown(Level.Trial)
    public void stop() {
        trials.close();
        rig.close();
    }
}
