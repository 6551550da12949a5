package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.TimedLoadLoop;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How many commands a second does a cluster that runs elsewhere commit, and how long does each
 * take? {@code quorate run --cluster FILE} names the cluster, whose members have settings, storage
 * and durability of their own.
 *
 * <p>Expect what {@code CommitThroughput -p client=network} shows, and the network's round trips
 * more.
 */
@BenchmarkQuestion(
        "How many commands a second does a remote cluster commit, and how long does each take?")
@Measures(members = Members.RUNNING, histogram = "remote-commit")
public class RemoteCommitsBenchmark extends CommitBenchmarkBase {
    /** The file of a running cluster, which {@code run --cluster} sets. */
    @Param({""})
    public String cluster;

    @Override
    protected TimedLoadLoop open(final BenchmarkParams params) {
        return withWindow(new PutLoadTarget(cluster(cluster), window, payload));
    }
}
