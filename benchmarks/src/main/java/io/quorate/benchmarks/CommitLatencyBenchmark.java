package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberLoadTarget;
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
 * How long does a commit take while commands come at a fixed rate, whether or not the cluster keeps
 * up? Each latency counts from the moment at which the command was due.
 *
 * <p>The score is the time of a sample: a command is awaited when it becomes due, while the others
 * go on. The latencies of all commands are in the run's folder, and only those count a standstill
 * of this machine in full. Less than 99 % of {@code rate} achieved means that the rate was missed:
 * the table says FAILED, for its latencies are those of a queue that grows. Several rates make a
 * ramp: {@code -p rate=10000,50000,100000}. Expect microseconds below the knee, and milliseconds
 * above.
 */
@BenchmarkQuestion("How long does a commit take when commands arrive at a fixed rate?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(histogram = "open")
public class CommitLatencyBenchmark extends LoadParams {
    private static final int OUTSTANDING = 1 << 14;

    /** How many commands the client sends per second, whether or not earlier ones were answered. */
    @Param({"20000"})
    public int rate;

    private ClusterRig rig;
    private MemberLoadTarget target;
    private RecordedOpenLoop client;
    private RecordedClosedLoop recorder;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = launch(params);
        target = MemberLoadTarget.commands(rig, OUTSTANDING);
        client = new RecordedOpenLoop(target, rate, OUTSTANDING, payload);
        recorder = new RecordedClosedLoop(params, client);
    }

    @Setup(Level.Iteration)
    public void begin() {
        recorder.begin();
    }

    @Setup(Level.Invocation)
    public void awaitNext() {
        client.awaitNext();
    }

    @Benchmark
    public void commit() {
        client.completeNext();
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        recorder.end(iteration);
        rig.verify();
        rig.requireApplied(client.offered(), target.repeated());
    }

    @TearDown(Level.Trial)
    public void stop() {
        recorder.close();
        target.close();
        rig.close();
    }
}
