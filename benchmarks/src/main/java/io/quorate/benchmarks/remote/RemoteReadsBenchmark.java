package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.node.ReadLevel;
import java.util.Locale;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How many reads a second does a cluster that runs elsewhere answer at each level, and how long
 * does each take? A closed loop keeps {@code window} reads outstanding, sent over the network to
 * the leader, or to the {@code member} of an id. {@code quorate run --cluster FILE} names the
 * cluster. {@code level=lease} needs members whose {@code promise} is set.
 */
@BenchmarkQuestion("How many reads a second does a remote cluster answer at each level?")
@Measures(members = Members.RUNNING, histogram = "remote-read", ranges = "window=1..16384")
public class RemoteReadsBenchmark extends ClientBenchmarkBase {
    @Param({""})
    public String cluster;

    @Param({"linearizable", "bounded", "local"})
    public String level;

    @Param({"0"})
    public int member;

    @Param({"1", "64", "1024"})
    public int window;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        if (level.equalsIgnoreCase("lease")) {
            GetLoadTarget.requireLease(cluster(cluster));
        }
        target = new GetLoadTarget(cluster(cluster),
                ReadLevel.valueOf(level.toUpperCase(Locale.ROOT)), member, window);
        loop = new RecordedClosedLoop(params, target, window,
                ClosedLoop.PAYLOAD_MIN);
    }

    @Benchmark
    @OperationsPerInvocation(REQUESTS)
    public void read() {
        loop.complete(REQUESTS);
    }
}
