package io.quorate.peers;

import io.quorate.peers.adapter.PeerCluster;
import io.quorate.results.run.PeerSeries;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.HdrHistogram.Histogram;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/** Shows what a system's commits cost, as secondary metrics of JMH. */
public final class CostProfiler implements InternalProfiler {
    /** Processor time of client and nodes, in microseconds for each command. */
    static final String CPU = "cost.cpu";
    /** Bytes allocated for each command; missing if the system has other heaps than this JVM's. */
    static final String BYTES = "cost.allocation";
    /** Commands under way on average; fewer than the window if the client refused some. */
    static final String OUTSTANDING = "load.outstanding";

    private static final List<Result<?>> SHOWN = new CopyOnWriteArrayList<>();

    /** Made by JMH. */
    public CostProfiler() {
    }

    /** Shows the costs of the commands that were completed since {@code before}. */
    static void showLoad(final PeerCluster peer, final ResourceUsage before, final long completed,
            final Histogram latencyNs) {
        final ResourceUsage used = ResourceUsage.of(peer).since(before);
        final double commands = Math.max(1, completed);
        show(CPU, used.cpuNs() / commands / 1e3, "us/op");
        if (peer.isOfThisJvm()) {
            show(BYTES, used.allocatedBytes() / commands, "B/op");
        }
        show(OUTSTANDING, latencyNs.getMean() * commands / used.clockNs(), "ops");
        showNoise(used);
    }

    /** Shows what has competed with a measurement for the processors. */
    static void showNoise(final ResourceUsage used) {
        show(PeerSeries.OTHERS, used.othersShare(), "share");
        show(PeerSeries.COMPILERS, Math.max(0, (double) used.compilerNs() / used.clockNs()),
                "share");
    }

    /** Adds a secondary metric to the iteration that is ending. */
    static void show(final String name, final double value, final String unit) {
        SHOWN.add(new ScalarResult(name, value, unit, AggregationPolicy.AVG));
    }

    @Override
    public String getDescription() {
        return "Processor time and allocation of a system's commits";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        SHOWN.clear();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        return List.copyOf(SHOWN);
    }
}
