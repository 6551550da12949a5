package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.load.RingBufferOnlyTarget;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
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
 * How many reads a second could there be if no member had to answer them? The baseline of
 * {@link ReadBenchmark}: the same client and the same kinds of rings, in one thread, with nothing
 * between them. No read can be faster; batched ones should come near.
 */
@BenchmarkQuestion("How many reads a second can the ring buffers carry without a member?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(members = Members.NONE, histogram = "handOff")
public class ReadHandOffBenchmark {
    private static final int READS = 1024;

    @Param({"32"})
    public int payload;

    @Param({"1", "64", "1024"})
    public int window;

    private RecordedClosedLoop client;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        client = new RecordedClosedLoop(params,
                new RingBufferOnlyTarget(window, payload), window, payload);
    }

    @Setup(Level.Iteration)
    public void begin() {
        client.begin();
    }

    @Benchmark
    @OperationsPerInvocation(READS)
    public void handOff() {
        client.complete(READS);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        client.end(iteration);
    }

    @TearDown(Level.Trial)
    public void stop() {
        client.close();
    }
}
