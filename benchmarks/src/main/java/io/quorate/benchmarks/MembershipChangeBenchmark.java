package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.trial.OpenLoopClient;
import io.quorate.benchmarks.trial.TrialRunner;
import io.quorate.benchmarks.trial.VoterReplacementTrial;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * How long does it take to replace all members under load, and how long is the widest gap between
 * commits? The time runs from the request to the leader until the new members have committed a
 * request that was issued after the change. The trials also record the change alone, and the gap.
 *
 * <p>There are twice as many nodes as voters. Each trial makes the spare nodes the voters and
 * removes the old ones, the leader included; the next trial swaps them back. That involves all
 * steps of a change: catching up, the rounds, both majorities, the transfer of leadership. A lost
 * write, or two leaders in one term, is an error.
 *
 * <p>Expect a few heartbeats, as each new member's storage identity takes one, and a gap that is
 * shorter still. The timeouts are long, so that no pause of the machine causes an election in the
 * middle of a change.
 */
@BenchmarkQuestion(
        "How long does it take to replace all members, and how long do commits pause?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 20)
@Measures(settings = {"heartbeat=10ms"},
        traits = Trait.ADDS_MEMBER, ranges = "rate=1.." + OpenLoopClient.RATE_MAX)
public class MembershipChangeBenchmark extends ClusterParams {
    @Param({"1000"})
    public int rate;

    private ClusterRig rig;
    private TrialRunner trials;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = ClusterRig.launch(config(params, Map.of("spares", Integer.toString(nodes))));
        final long forkSeed = rig.config().seed();
        final VoterReplacementTrial replacement = new VoterReplacementTrial(rig, rate, forkSeed);
        trials = new TrialRunner(replacement, params, forkSeed);
    }

    @Setup(Level.Invocation)
    public void prepare() {
        trials.prepare();
    }

    @Benchmark
    public void replace() {
        trials.perform();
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
