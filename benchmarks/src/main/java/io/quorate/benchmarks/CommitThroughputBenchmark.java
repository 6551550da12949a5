package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.load.LoadTarget;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberLoadTarget;
import io.quorate.benchmarks.rig.NetworkLoadTarget;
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
 * How many commands a second does a cluster commit, apply and answer, and how long does each take?
 * A closed loop keeps {@code window} commands outstanding at the leader, submitted in its process
 * or by a {@code client} over the network; an operation is a command that was answered as
 * committed.
 *
 * <p>Window 1 shows the latency of one commit: expect two or three times the floor's microseconds
 * in page cache, and that of the disk's sync with fsync. Window 1024 shows what batching gives:
 * expect millions a second inline, and {@link FloorBenchmark} to say of how many; a third to a
 * half more with {@code transport.aeron.threading=shared}, where that has a core. The latencies of
 * a closed loop are those of its window; they say nothing of a load that does not wait.
 *
 * <p>After each iteration all members must have applied the same commands, each exactly once;
 * otherwise there is an error and no score.
 */
@BenchmarkQuestion("How many commands a second does a cluster commit, and how long does each take?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(traits = Trait.COUNTS_PER_CALL, histogram = "commit")
public class CommitThroughputBenchmark extends LoadParams {
    private static final int COMMANDS = 1024;

    /** The number of members that do not vote. */
    @Param({"0"})
    public int observers;

    /** How many commands the client keeps outstanding, that is, sent but not yet answered. */
    @Param({"1", "64", "1024"})
    public int window;

    /** Whether commands are submitted {@code in-process} or over the {@code network}. */
    @Param({"in-process"})
    public String client;

    private ClusterRig rig;
    private LoadTarget target;
    private RecordedClosedLoop loop;
    private int commands;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = launch(params);
        rig.awaitLeader();
        target = client.equals("network") ? new NetworkLoadTarget(rig, window)
                : MemberLoadTarget.commands(rig, window);
        loop = new RecordedClosedLoop(params, target, window, payload);
        commands = perCall(params, COMMANDS);
    }

    @Setup(Level.Iteration)
    public void begin() {
        loop.begin();
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void commit() {
        loop.complete(commands);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        loop.end(iteration);
        rig.verify();
        rig.requireApplied(loop.offered(), target.repeated());
    }

    @TearDown(Level.Trial)
    public void stop() {
        loop.close();
        target.close();
        rig.close();
    }
}
