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

/** The parameters and steps of benchmarks in which a leader is lost, trial after trial. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 20)
@Measures(settings = {"threading=thread-per-node", "check.timeout=30ms"},
        traits = Trait.STOPS_LEADER, trialSeconds = 0.4)
public abstract class LeaderLossBenchmarkBase extends ClusterParams {
    /**
     * What a fork runs before its first trial, from cold to warm: {@code none}, {@code commits},
     * {@code elections} or {@code hot}.
     */
    @Param({"commits"})
    public String warm;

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
