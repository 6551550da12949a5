package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.LoadParams;
import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/**
 * Loads a cluster in other processes through one client over the network, and records latencies.
 * After each iteration of puts the newest value is read back; one that is not there is an error.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
public abstract class ClientBenchmarkBase {
    static final int REQUESTS = 1024;                    // of one invocation of a closed loop
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(10);

    ClientTarget target;                                 // null if a subclass has its own clients
    RecordedClosedLoop loop;

    /**
     * The cluster that the parameter {@code cluster} names.
     *
     * @throws BadInputException if no file was given, as the parameter has no default
     */
    static RemoteCluster cluster(final String file) {
        if (file.isEmpty()) {
            throw new BadInputException("name a cluster: quorate run --cluster FILE ...");
        }
        return RemoteCluster.of(Path.of(file)).withMembers();
    }

    @Setup(Level.Iteration)
    public void beginIteration(final BenchmarkParams params, final IterationParams iteration) {
        if (params.getParam("cluster") != null
                && iteration.getType() == IterationType.MEASUREMENT) {
            target.noteLeader();
        }
        loop.begin();
    }

    @TearDown(Level.Iteration)
    public void endIteration(final BenchmarkParams params, final IterationParams iteration) {
        loop.end(iteration);
        verify();
        if (params.getParam("cluster") != null
                && iteration.getType() == IterationType.MEASUREMENT) {
            requireAllMembers(cluster(params.getParam("cluster")));
        }
    }

    /** Without a follower, the figure would be that of a smaller cluster. */
    static void requireAllMembers(final RemoteCluster cluster) {
        for (final Peer member : cluster.members()) {
            final long endNs = System.nanoTime() + ANSWER_NS;
            try (RemoteStatusPoller status = new RemoteStatusPoller(cluster, member)) {
                while (status.counter(NodeCounter.LEADER) == 0) {
                    if (System.nanoTime() - endNs > 0) {
                        throw new IllegalStateException("member " + member.id() + " does not answer"
                                + " or knows no leader, so the result would be that of a smaller"
                                + " cluster; start it, or take it out of " + cluster.file());
                    }
                    status.turn(0);
                    LockSupport.parkNanos(1_000_000);
                }
            }
        }
    }

    /** Throws if the iteration that has just ended does not count. */
    protected void verify() {
        if (target instanceof PutLoadTarget puts) {
            puts.verify();
        }
        target.requireSameLeader();
    }

    @TearDown(Level.Trial)
    public void stop() {
        loop.close();
        CloseHelper.close(target);
        end();
    }

    /** Ends the cluster, if this benchmark has started it. */
    protected void end() {
    }
}
