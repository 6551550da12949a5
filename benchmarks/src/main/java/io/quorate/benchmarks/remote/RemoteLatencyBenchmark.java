package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How long does a commit take in a cluster that runs elsewhere, while commands come at a fixed rate
 * over the network? Each latency counts from the moment at which the put was due. {@code quorate
 * run --cluster FILE} names the cluster.
 *
 * <p>The score is the time of a sample: a put is awaited when it becomes due, while the others go
 * on. After each iteration the newest value is read back; one that is not there is an error.
 */
@BenchmarkQuestion(
        "How long does a commit take in a remote cluster when commands arrive at a fixed rate?")
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Measures(members = Members.RUNNING, histogram = "remote-open")
public class RemoteLatencyBenchmark extends ClientBenchmarkBase {
    private static final int WINDOW = 1024;

    @Param({""})
    public String cluster;

    @Param({"32"})
    public int payload;

    @Param({"2000"})
    public int rate;

    private RecordedOpenLoop client;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        target = new PutLoadTarget(cluster(cluster), WINDOW, payload);
        target.watchClock();
        client = new RecordedOpenLoop(target, rate, WINDOW, payload);
        loop = new RecordedClosedLoop(params, client);
    }

    @Setup(Level.Invocation)
    public void awaitNext() {
        client.awaitNext();
    }

    @Benchmark
    public void commit() {
        client.completeNext();
    }
}
