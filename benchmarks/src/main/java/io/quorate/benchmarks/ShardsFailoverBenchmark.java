package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessCpuTime;
import io.quorate.benchmarks.trial.FailoverTimer;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.benchmarks.trial.RepeatedWrites;
import io.quorate.benchmarks.trial.WitnessWrite;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterHealth;
import io.quorate.node.MemberStatus;
import io.quorate.results.Links;
import io.quorate.shard.ShardMap;
import io.quorate.shard.ShardedClient;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How long do the shards of a killed member not answer? Three members, each a process with the
 * settings of {@code examples/}, lead a third of the shards each. One is killed with
 * {@code kill -9}. The time runs until another member has committed a command in each shard that
 * the killed one led. One shard is the failover of a single group. At the end it prints what a
 * member without load costs.
 */
@BenchmarkQuestion("How long are the shards that a killed member led unavailable?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 2)
@Measurement(iterations = 7)
@Measures(members = Members.PROCESSES, traits = Trait.STOPS_LEADER, trialSeconds = 12,
        settings = {"durability=page-cache", "priority.hold=1s"})
public class ShardsFailoverBenchmark {
    private static final int MEMBERS = 3;
    /** A member that has just started still compiles its code, which slows all the others. */
    private static final long REST_NS = TimeUnit.SECONDS.toNanos(4);
    private static final int RESTS_MAX = 15;
    private static final double FALLING = 0.9;

    @Param({"1", "3", "12", "48"})
    public int shards;

    /** {@code hosts}, {@code loopback} or {@code loopback-64k}; see {@link Links}. */
    @Param({"hosts"})
    public String links;

    /** {@code none}, a preset or a TOML file; see docs/measure/tune.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public String roundTrip;

    @Param({"42"})
    public int seed;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private FaultSchedule schedule;
    private SplittableRandom random;
    private ProcessCluster cluster;
    private ShardedClient client;
    private int[] leaders;
    private int killed;
    private FailoverTimer timer;
    private RepeatedWrites writes;
    private List<WitnessWrite> witnesses;
    private double idleShare;
    private long memoryBytes;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final DeployedMembers members = new DeployedMembers(params);
        schedule = members.schedule();
        random = new SplittableRandom(members.seed());
        cluster = new ProcessCluster(members.plan());
        client = cluster.connectToShards(UnaryOperator.identity());
    }

    /**
     * Waits until all replicas are up and the leaders are spread, then chooses the member to kill.
     */
    @Setup(Level.Invocation)
    public void choose() {
        cluster.await("all shards are GREEN and each member leads a third of them", this::isReady);
        if (idleShare == 0) {
            idleShare = settledShare();
            memoryBytes = cluster.member(1).memoryBytes();
        } else {
            cpuShare();
        }
        cluster.verify();
        witnesses = IntStream.range(0, shards)
                .mapToObj(shard -> new WitnessWrite(client.shard(shard),
                        ShardMap.keyIn("witness", shard, shards), CompletableFuture::join))
                .toList();
        LockSupport.parkNanos(schedule.drawWaitNs(random));
        cluster.await("all shards are GREEN after the idle period", this::isReady);
        killed = shards == 1 ? leaders[0] : killed % MEMBERS + 1;
        final List<Integer> touched = IntStream.range(0, shards)
                .filter(shard -> leaders[shard] == killed).boxed().toList();
        final List<byte[]> puts = touched.stream()
                .map(shard -> KeyValue.put(ShardMap.keyIn("key", shard, shards), "value")).toList();
        timer = new FailoverTimer(touched.size(), cluster.timeout());
        writes = new RepeatedWrites(touched.size(), killed,
                group -> client.shard(touched.get(group)).submit(puts.get(group)),
                CompletableFuture::join);
    }

    /**
     * Waits until a member's processor use stops falling, as it does once the JIT has finished;
     * returns that use.
     */
    private double settledShare() {
        double before = Double.MAX_VALUE;
        double share = cpuShare();
        for (int i = 0; i < RESTS_MAX && share < FALLING * before; i++) {
            before = share;
            share = cpuShare();
        }
        return share;
    }

    /** Sleeps, and returns a member's processor time meanwhile as a share of the elapsed time. */
    private double cpuShare() {
        final long fromNs = System.nanoTime();
        final long fromCpuNs = cpuNs();
        LockSupport.parkNanos(REST_NS);
        return (cpuNs() - fromCpuNs) / (double) (System.nanoTime() - fromNs) / MEMBERS;
    }

    private long cpuNs() {
        return cluster.members().stream().map(MemberProcess::handle)
                .mapToLong(ProcessCpuTime::cpuNs).sum();
    }

    private boolean isReady() {
        leaders = new int[shards];
        final int[] led = new int[MEMBERS + 1];
        boolean isGreen = true;
        for (int shard = 0; shard < shards; shard++) {
            final MemberStatus status = status(client.shard(shard));
            if (status != null) {
                leaders[shard] = status.leaderId();
                isGreen &= status.cluster() == ClusterHealth.GREEN;
            }
            led[leaders[shard]]++;
        }
        return isGreen && led[0] == 0
                && (shards == 1 || led[1] == shards / MEMBERS && led[2] == shards / MEMBERS);
    }

    private static MemberStatus status(final QuorateClient shard) {
        try {
            return shard.status().join();
        } catch (final CompletionException notYet) {
            return null;
        }
    }

    @Benchmark
    public long failover() {
        return timer.time(cluster.member(killed)::kill, writes);
    }

    /**
     * Waits until every shard has noticed the loss of the killed member, then restarts that member.
     */
    @TearDown(Level.Invocation)
    public void restart() {
        cluster.await("every shard reports a missing replica", () -> IntStream.range(0, shards)
                .mapToObj(shard -> status(client.shard(shard)))
                .noneMatch(status -> status == null || status.cluster() == ClusterHealth.GREEN));
        witnesses.forEach(WitnessWrite::verify);
        cluster.member(killed).start();
    }

    @TearDown(Level.Trial)
    public void stop() {
        ForkRemark.print("%d shards: an idle member uses %.1f %% of a processor and"
                + " %d MiB of memory", shards,
                100 * idleShare, memoryBytes >> 20);
        client.close();
        try (ProcessCluster ending = cluster) {
            ending.verify();
        }
    }
}
