package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.deployed.MemberProtocol;
import io.quorate.benchmarks.deployed.RunningMembers;
import io.quorate.benchmarks.load.IndependentClients;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.process.ProcessCpuTime;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.node.NodeCounter;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.run.PeerSeries;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.IterationParams;

/**
 * How fast does a store serve clients that each have a connection and one request at a time? JMH's
 * score is that of {@link Load#WRITES}. The same processes then get the other loads, whose figures
 * are secondary metrics; new ones for each load would spend most of the run on warming up.
 */
@BenchmarkQuestion("How fast are independent clients served, compared with one Redis server?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class PeerClientsBenchmark {
    /** The steady writes last this many times as long as the other loads, to include snapshots. */
    static final int STEADY_FACTOR = 6;
    /** The secondary metrics with the p99 of all steady writes, and with those of the bare disk. */
    static final String P99 = "clients.p99";
    static final String DISK_P99 = "clients.disk.p99";
    static final String DISK_SYNC_P99 = "clients.disk.sync.p99";

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /** A load that ends later than this, and more than 1 % late, has built up a queue. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(75);
    private static final int CHUNK = 512;

    @Param({"quorate-deployed"})
    public String peer;

    @Param({"page-cache"})
    public String durability;

    @Param({"loopback"})
    public String links;

    private TempDataDirectory directory;
    private ProcessCluster cluster;                      // one of these two is null
    private RedisServer redis;
    private IndependentClients writers;
    private RunningMembers running;
    private long term;

    /** The loads; a rate of 0 is as fast as the answers come. */
    enum Load {
        WRITES(500, 32, 0, 0), MIXED(50, 1_000, 50, 0), FAST(256, 1_000, 50, 20_000),
        STEADY(256, 1_000, 0, 5_000);

        private final int clients;
        private final int payload;
        private final int readPercent;
        private final int rate;

        Load(final int clients, final int payload, final int readPercent, final int rate) {
            this.clients = clients;
            this.payload = payload;
            this.readPercent = readPercent;
            this.rate = rate;
        }

        int rate() {
            return rate;
        }

        /** Returns the name of the secondary metric that is 1 if its rate was missed. */
        String missed() {
            return PeerSeries.MISSED + rate;
        }

        /** Returns the name of its secondary metric. */
        String metric(final boolean isSpread) {
            return "clients." + name().toLowerCase(Locale.ROOT) + (isSpread ? ".spread" : "");
        }
    }

    @Setup(Level.Trial)
    public void start() {
        OrphanGuard.exitWithParent();
        directory = TempDataDirectory.in(TempDataDirectory.parent(""), "peer");
        if (is(ClientsCommand.Store.REDIS)) {
            redis = new RedisServer(firstHost(), directory.path(), false);
            return;
        }
        cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(PeerCluster.NODES).defaultHeap()
                .links(Links.ofLabel(links)).in(directory.path()).set("durability", durability)
                .transport(is(ClientsCommand.Store.QUORATE) ? "aeron-udp" : "tcp"));
        cluster.awaitLeader();
    }

    private boolean is(final ClientsCommand.Store store) {
        return peer.equals(store.kind().label());
    }

    private Host firstHost() {
        return Host.ofMember(Links.ofLabel(links), 1);
    }

    private IndependentClients connect(final Load load, final boolean isSpread) {
        return new IndependentClients(redis != null ? Collections.nCopies(load.clients, redis)
                : MemberProtocol.of(cluster, load.clients, isSpread), load.payload,
                load.readPercent);
    }

    /** Warms up with each kind of load, since each runs other code. */
    @Setup(Level.Iteration)
    public void begin() {
        final List<ProcessHandle> processes = redis != null ? List.of(redis.process().handle())
                : cluster.members().stream().map(MemberProcess::handle).toList();
        final JitWarmUpMonitor warmUp = new JitWarmUpMonitor(System::nanoTime,
                () -> ManagementFactory.getCompilationMXBean().getTotalCompilationTime()
                        + TimeUnit.NANOSECONDS.toMillis(
                                processes.stream().mapToLong(ProcessCpuTime::compilerNsOf).sum()));
        writers = connect(Load.WRITES, false);
        for (boolean isSpread = false; !warmUp.isOver(); isSpread = !isSpread) {
            rateOf(writers, SECOND_NS / 2);
            try (IndependentClients mixed = connect(Load.MIXED, isSpread)) {
                rateOf(mixed, SECOND_NS / 2);
                mixed.offerAt(Load.STEADY.rate, 1);
            }
        }
        running = new RunningMembers(processes);
        term = term();
    }

    private long term() {
        return cluster == null ? 0 : cluster.awaitLeader().counter(NodeCounter.TERM);
    }

    @Benchmark
    @OperationsPerInvocation(CHUNK)
    public void write() {
        writers.complete(CHUNK);
    }

    @TearDown(Level.Iteration)
    public void offerOtherLoads(final IterationParams iteration) {
        final int seconds = (int) iteration.getTime().convertTo(TimeUnit.SECONDS);
        writers.verify();
        writers.close();
        showRate(Load.WRITES, true, seconds);
        showRate(Load.MIXED, false, seconds);
        showRate(Load.MIXED, true, seconds);
        if (!is(ClientsCommand.Store.QUORATE_TCP)) {
            showLatencies(seconds);
        }
        running.requireAllRan();
        if (term() != term) {
            throw new IllegalStateException("the leader changed during the measurement, so the"
                    + " figures would include an election; run it again on a quieter machine");
        }
    }

    private void showRate(final Load load, final boolean isSpread, final int seconds) {
        if (!isSpread || is(ClientsCommand.Store.QUORATE)) {
            try (IndependentClients clients = connect(load, isSpread)) {
                rateOf(clients, SECOND_NS);
                CostProfiler.show(load.metric(isSpread), rateOf(clients, seconds * SECOND_NS),
                        "ops/s");
                clients.verify();
            }
        }
    }

    private static double rateOf(final IndependentClients clients, final long forNs) {
        final long before = clients.completed();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < forNs) {
            clients.complete(CHUNK);
        }
        clients.drain();
        return (clients.completed() - before) * (double) SECOND_NS / (System.nanoTime() - startNs);
    }

    private void showLatencies(final int seconds) {
        showMicros(Load.FAST.metric(false),
                all(offer(Load.FAST, seconds)).getValueAtPercentile(50));
        final List<Histogram> steady = offer(Load.STEADY, STEADY_FACTOR * seconds);
        showMicros(Load.STEADY.metric(false), steady.stream()
                .mapToLong(second -> second.getValueAtPercentile(99)).max().orElseThrow());
        showMicros(P99, all(steady).getValueAtPercentile(99));
        if (cluster != null && Durability.ofLabel(durability) == Durability.FSYNC) {
            final Path place = firstHost().directory(directory.path());
            final int writersOfDisk = firstHost().isThisMachine() ? PeerCluster.NODES : 1;
            final long[] tailsNs = firstHost().call(() -> {
                final BareDisk.Tails tails = BareDisk.measure(place, writersOfDisk,
                        Load.STEADY.payload, Load.STEADY.rate, seconds);
                return new long[] {tails.syncNs(), tails.pieceNs()};
            });
            showMicros(DISK_SYNC_P99, tailsNs[0]);
            showMicros(DISK_P99, tailsNs[1]);
        }
    }

    /** The first two seconds do not count, because they let the load before them fade. */
    private List<Histogram> offer(final Load load, final int seconds) {
        try (IndependentClients clients = connect(load, false)) {
            clients.offerAt(load.rate, 2);
            final long endNs = System.nanoTime() + seconds * SECOND_NS;
            final List<Histogram> bySecond = clients.offerAt(load.rate, seconds);
            final boolean isBehind =
                    System.nanoTime() - endNs > Math.max(STALL_NS, seconds * SECOND_NS / 100);
            CostProfiler.show(load.missed(), isBehind ? 1 : 0, "forks");
            clients.verify();
            return bySecond;
        }
    }

    private static Histogram all(final List<Histogram> parts) {
        final Histogram all = new Histogram(2);
        parts.forEach(all::add);
        return all;
    }

    private static void showMicros(final String metric, final long ns) {
        CostProfiler.show(metric, ns / 1e3, "us");
    }

    @TearDown(Level.Trial)
    public void stop() {
        CloseHelper.closeAll(writers, redis, cluster, directory);
    }
}
