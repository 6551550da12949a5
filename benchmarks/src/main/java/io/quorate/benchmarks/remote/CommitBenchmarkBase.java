package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.load.RecordedLoop;
import io.quorate.server.RemoteCluster;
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
 * Measures the commits of a cluster in other processes. A closed loop keeps {@code window} puts
 * outstanding, sent over the network by one client; an operation is a put that was answered as
 * committed. After each iteration the newest value is read back; one that is not there is an error.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
public abstract class CommitBenchmarkBase {
    private static final int COMMANDS = 1024;

    @Param({"32"})
    public int payload;

    @Param({"1", "64", "1024"})
    public int window;

    private final String histogram;
    private PutTarget target;
    private RecordedLoop loop;

    /** Records latencies in histograms of that name. */
    protected CommitBenchmarkBase(final String histogram) {
        this.histogram = histogram;
    }

    /** Returns the running cluster to measure. */
    protected abstract RemoteCluster open();

    /** Ends the cluster, if this benchmark has started it. */
    protected abstract void end();

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        target = new PutTarget(open(), window, payload);
        loop = new RecordedLoop(histogram, params, target, window, payload);
    }

    @Setup(Level.Iteration)
    public void beginIteration() {
        loop.begin();
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void commit() {
        loop.complete(COMMANDS);
    }

    @TearDown(Level.Iteration)
    public void endIteration(final IterationParams iteration) {
        loop.end(iteration);
        target.verify();
    }

    @TearDown(Level.Trial)
    public void stop() {
        loop.close();
        target.close();
        end();
    }
}
