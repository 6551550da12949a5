package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.ProducerThreads;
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

/**
 * Do several producers get more committed than one? Each is a thread with its own submitter, and
 * together they keep {@code window} commands outstanding at the leader. The measuring thread runs
 * the members, or waits for their threads. One producer is the baseline of the others.
 *
 * <p>Expect the same from all of them, as one thread decides the order, until there are more
 * threads than cores: from then on the scheduler is part of it. No latencies are recorded.
 */
@BenchmarkQuestion("Do several producer threads achieve more throughput than one?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(traits = Trait.COUNTS_PER_CALL)
public class ProducersBenchmark extends LoadParams {
    private static final int COMMANDS = 1024;

    /** How many threads submit commands. */
    @Param({"1", "2", "4", "8"})
    public int producers;

    @Param({"1024"})
    public int window;

    private ClusterRig rig;
    private ProducerThreads clients;
    private int commands;                                // in a call
    private long goal;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = launch(params);
        commands = perCall(params, COMMANDS);
        clients = new ProducerThreads(rig, producers, window);
    }

    /** Starts an iteration; commands completed since the previous one do not count. */
    @Setup(Level.Iteration)
    public void begin() {
        goal = clients.completed();
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void commit() {
        goal += commands;
        clients.awaitCompleted(goal);
    }

    @TearDown(Level.Trial)
    public void stop() {
        clients.close();
        try (ClusterRig ending = rig) {
            ending.verify();
            ending.requireApplied(clients.completed(), clients.repeated());
        }
    }
}
