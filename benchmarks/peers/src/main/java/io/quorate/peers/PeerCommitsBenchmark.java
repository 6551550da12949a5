package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.run.PeerSeries;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.CompilerControl;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/** How many commands a second does a system commit with {@code window} of them outstanding? */
@BenchmarkQuestion("How many commands a second does another system commit?")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class PeerCommitsBenchmark extends PeerBenchmarkBase {
    @Param({PeerSeries.ONLY_LAYOUT})
    public String layout;

    @Param({"32"})
    public int payload;

    @Param({"64"})
    public int window;

    private ClosedLoop loop;
    private PeerLoad load;
    private RecordedClosedLoop recorder;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        start(layout, (level, directory) -> PeerSetup.ofLoad(level, payload,
                Math.max(window, PeerLoad.CLIENT_WINDOW), directory));
        loop = new ClosedLoop(new PeerLoadTarget(cluster), window, payload);
        load = new PeerLoad(cluster, loop);
        recorder = new RecordedClosedLoop(PeerSeries.LATENCIES, params, loop);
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
    @OperationsPerInvocation(PeerLoad.CHUNK)
    public void commit() {
        loop.complete(PeerLoad.CHUNK);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        load.end(() -> recorder.end(iteration));
    }
}
