package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.run.PeerSeries;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.CompilerControl;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * How long does a system's commit take while commands come at a fixed rate? Each latency counts
 * from when its command was due. The score is the rate that was achieved.
 */
@BenchmarkQuestion("How long does another system's commit take at a fixed rate?")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class PeerLatencyBenchmark extends PeerBenchmarkBase {
    /** The name of its latency logs. */
    static final String LATENCIES = "peer-open";

    private static final int OUTSTANDING = PeerLoad.CLIENT_WINDOW;

    @Param({PeerSeries.ONLY_LAYOUT})
    public String layout;

    @Param({"32"})
    public int payload;

    @Param({"1000"})
    public int rate;

    private PeerLoad load;
    private RecordedClosedLoop recorder;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        start(layout, (level, path) -> PeerSetup.ofLoad(level, payload, OUTSTANDING, path));
        final RecordedOpenLoop loop = new RecordedOpenLoop(PeerLoadTarget.ofOpenLoop(cluster),
                rate, OUTSTANDING, payload);
        load = new PeerLoad(cluster, loop);
        recorder = new RecordedClosedLoop(LATENCIES, params, loop);
        load.warmUpAtFullSpeed(payload);
    }

    @Setup(Level.Iteration)
    public void begin(final IterationParams iteration) {
        if (iteration.getType() == IterationType.MEASUREMENT) {
            load.runUntilCompilersRest(this::commit);
        }
        load.begin();
    }

    @Benchmark
    @CompilerControl(CompilerControl.Mode.DONT_INLINE)   // so JMH runs the code of the warm-up
    public void commit() {
        recorder.complete(1);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        load.end(() -> recorder.end(iteration));
    }
}
