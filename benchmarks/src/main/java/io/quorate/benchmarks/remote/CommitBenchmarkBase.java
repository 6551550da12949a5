package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.ClusterParams;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.load.TimedLoadLoop;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Measures the commits of a cluster in other processes. A closed loop keeps {@code window} puts
 * outstanding; an operation is a put that was answered as committed.
 */
public abstract class CommitBenchmarkBase extends ClientBenchmarkBase {
    @Param({"32"})
    public int payload;

    @Param({"1", "64", "1024"})
    public int window;

    private int perCall;

    /** Connects to the cluster to measure, which it may have to start. */
    protected abstract TimedLoadLoop open(BenchmarkParams params);

    /** Returns the loop of one client, which is verified and closed by this class. */
    protected final TimedLoadLoop withWindow(final PutLoadTarget client) {
        target = client;
        return new ClosedLoop(client, window, payload);
    }

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        perCall = ClusterParams.perCall(params, REQUESTS);
        loop = new RecordedClosedLoop(params, open(params));
    }

    @Benchmark
    @OperationsPerInvocation(REQUESTS)
    public void commit() {
        loop.complete(perCall);
    }
}
