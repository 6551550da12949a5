package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.trial.TrialRunner;
import io.quorate.peers.adapter.ElectionTiming;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Quantity;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/** How long are a system's writes impossible when a fault strikes its leader? */
@BenchmarkQuestion("How long is another system unable to write after it loses its leader?")
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class PeerFailoverBenchmark extends PeerBenchmarkBase {
    /** Names the timing below in tables and records; see {@code ElectionTimingPreset}. */
    @Param({"common"})
    public String setting;

    /** One of {@link LeaderFault#ALL}. */
    @Param({"kill9"})
    public String fault;

    @Param({"50ms"})
    public String heartbeat;

    @Param({"500ms"})
    public String electionTimeout;

    private TrialRunner trials;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final ElectionTiming timing = new ElectionTiming((int) Quantity.millis(heartbeat),
                (int) Quantity.millis(electionTimeout));
        final PeerSetup config = start(PeerSeries.ONLY_LAYOUT,
                (level, directory) -> PeerSetup.ofFailover(level, timing, directory));
        final long seed = ForkSeed.ofThisFork(ForkSeed.DEFAULT_RUN_SEED);
        trials = new TrialRunner(new PeerFailoverTrial(cluster, config, Fault.ofLabel(fault), seed),
                params, seed);
    }

    @Setup(Level.Invocation)
    public void prepare() {
        trials.prepare();
    }

    @Benchmark
    public void failover() {
        trials.perform();
    }

    @TearDown(Level.Invocation)
    public void recover(final IterationParams iteration) {
        trials.recover(iteration);
    }

    @TearDown(Level.Trial)
    public void endTrials() {
        trials.close();
    }
}
