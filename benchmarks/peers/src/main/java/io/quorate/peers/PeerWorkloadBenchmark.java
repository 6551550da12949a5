package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RunPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.CompilerControl;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.IterationParams;

/**
 * How does a key-value store serve a YCSB-like workload? JMH's score is the throughput of a closed
 * loop. After it, the same cluster gets each of the {@code rates} for a fifth as long, and their
 * latencies are recorded. Last comes the search for its {@link SustainedRate}. A cluster for each
 * rate would spend most of the run on warming up.
 */
@BenchmarkQuestion("How does another system serve YCSB-like mixes of reads and updates?")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class PeerWorkloadBenchmark extends PeerBenchmarkBase {
    /** Separates the {@link #rates}, because JMH splits a parameter at its commas. */
    static final String THEN = "-";

    /** The closed loop and a sustained rate last this many times as long as one of the rates. */
    static final int PEAK_FACTOR = 5;

    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    @Param({"A"})
    public String workload;

    @Param({"10000"})
    public int records;

    @Param({"16"})
    public int clients;

    /** Operations a second, rising. */
    @Param({"1000-10000"})
    public String rates;

    private final List<KeyValueClient> connected = new ArrayList<>();
    private MultiProcessPeer<?> processes;
    private WorkloadLoad load;
    private RunningMembers members;
    private ResourceUsage before;
    private long term;
    private double generatorShare;                       // at the highest sustained rate
    private long operations;                             // of the closed loop

    @Setup(Level.Trial)
    public void start() {
        start(KeyValueClient.Source.LAYOUT, (level, directory) -> PeerSetup.ofLoad(level,
                WorkloadLoad.VALUE_BYTES, PeerLoad.CLIENT_WINDOW, directory));
        processes = (MultiProcessPeer<?>) cluster;
        for (int number = 0; number < clients; number++) {
            connected.add(((KeyValueClient.Source) cluster).connect(number));
        }
        load = new WorkloadLoad(connected, Workload.valueOf(workload), records,
                ForkSeed.ofThisFork(ForkSeed.DEFAULT_RUN_SEED));
        load.insertAll();
        ConditionWaiter.await("all nodes to have the records", cluster::isCaughtUp);
    }

    private List<Integer> rates() {
        return Stream.of(rates.split(THEN)).map(Integer::valueOf).toList();
    }

    /** Warms up with both kinds of load, since a waiting system runs other code than a busy one. */
    @Setup(Level.Iteration)
    public void begin() {
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(cluster);
        while (!warmUp.isOver()) {
            load.offer(rates().get(0), SLICE_NS / 4);
            for (final long startNs = System.nanoTime(); System.nanoTime() - startNs < SLICE_NS;) {
                operation();
            }
        }
        members = new RunningMembers(cluster.nodeProcesses());
        term = processes.term();
        operations = 0;
        before = ResourceUsage.of(cluster);
    }

    @Benchmark
    @CompilerControl(CompilerControl.Mode.DONT_INLINE)   // so JMH runs the code of the warm-up
    public void operation() {
        load.next();
        operations++;
    }

    @TearDown(Level.Iteration)
    public void offerRates(final IterationParams iteration) {
        final ResourceUsage atPeak = ResourceUsage.of(cluster).since(before);
        CostProfiler.showNoise(atPeak);
        load.offer(rates().get(0), 4 * SLICE_NS);        // snapshots and write-back outlast a peak
        try (RunPart part = RunPart.ofThisJvm()) {
            for (final int rate : rates()) {
                load.offer(rate, SLICE_NS);              // lets the load before it fade
                record(part, rate, load.offer(rate, Math.max(load.forTailNs(rate),
                        iteration.getTime().convertTo(TimeUnit.NANOSECONDS) / PEAK_FACTOR)));
            }
        }
        load.offer(PeerSeries.LOWEST_RATE, 4 * SLICE_NS);    // the last rate may have been too much
        final long forNs = iteration.getTime().convertTo(TimeUnit.NANOSECONDS);
        CostProfiler.show(PeerSeries.SUSTAINED, SustainedRate.below(
                operations * 1e9 / atPeak.clockNs(), rate -> sustains(rate, forNs)), "ops/s");
        if (generatorShare > 0) {
            CostProfiler.show(WorkloadTables.GENERATOR, generatorShare, "share");
        }
        members.requireAllRan();
        ConditionWaiter.await("all followers to catch up with the load", cluster::isCaughtUp);
        if (processes.term() != term) {
            throw new IllegalStateException("the leader changed during the measurement, so the"
                    + " figures would include an election; run it again on a quieter machine");
        }
    }

    /** If it does, also notes the share of a processor that the load and its clients took. */
    private boolean sustains(final int rate, final long forNs) {
        load.offer(rate, 2 * SLICE_NS);                  // lets a stall of the try before pass
        final long startNs = System.nanoTime();
        final long cpuNs = ResourceUsage.ownCpuNs();
        final boolean isSustained = load.sustains(rate, Math.max(forNs, load.forTailNs(rate)));
        if (isSustained) {
            generatorShare =
                    (double) (ResourceUsage.ownCpuNs() - cpuNs) / (System.nanoTime() - startNs);
        }
        return isSustained;
    }

    private void record(final RunPart part, final int rate, final WorkloadLoad.Offered offered) {
        CostProfiler.show(PeerSeries.MISSED + rate, offered.isKeptUp() ? 0 : 1, "forks");
        offered.latencies().forEach((operation, latencies) -> {
            if (latencies.getTotalCount() > 0) {
                part.record(JmhParamsConverter.name(operation.log(), Map.of("peer", peer,
                        "workload", workload, "rate", Integer.toString(rate))), "", latencies);
            }
        });
    }

    @Override
    void disconnect() {
        CloseHelper.closeAll(connected);
    }
}
