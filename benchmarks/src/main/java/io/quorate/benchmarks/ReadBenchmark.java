package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberLoadTarget;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.ReadLevel;
import java.util.Locale;
import java.util.Map;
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
 * How many reads a second does a member answer at each level, and how long does each take? A closed
 * loop keeps {@code window} reads outstanding at the leader, at a follower or at an observer; an
 * operation is a read that was answered by the state machine.
 *
 * <p>With window 1 a linearizable read costs the leader a round trip to a quorum, and a follower
 * one more to its leader; with window 1024 all that wait share one. Expect a leader's reads by
 * lease, and local ones, near {@link ReadHandOffBenchmark}, which hands the same bytes through the
 * same rings and does nothing else. {@link CommitThroughputBenchmark} has what writes cost.
 */
@BenchmarkQuestion(
        "How many reads a second does a member answer at each level, and how long does each take?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(traits = Trait.COUNTS_PER_CALL, histogram = "read", ignores = {"dir", "durability"})
public class ReadBenchmark extends LoadParams {
    private static final int READS = 1024;

    /**
     * The level of the reads: {@code linearizable}, {@code lease}, {@code bounded} or
     * {@code local}.
     */
    @Param({"linearizable", "lease", "bounded", "local"})
    public String level;

    /**
     * Which member gets the reads: {@code leader}, {@code follower} or {@code observer}.
     * RemoteReads takes a member's id, or 0 for the leader.
     */
    @Param({"leader", "follower", "observer"})
    public String member;

    @Param({"1", "64", "1024"})
    public int window;

    private ClusterRig rig;
    private MemberLoadTarget target;
    private RecordedClosedLoop client;
    private int reads;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final MemberLoadTarget.At at = MemberLoadTarget.At.valueOf(member.toUpperCase(Locale.ROOT));
        final RigConfig config = config(params,
                Map.of("observers", at == MemberLoadTarget.At.OBSERVER ? "1" : "0"));
        rig = ClusterRig.launch(config,
                config.isGiven("promise") ? RigCustomizer.BARE : new WithLease());
        target = MemberLoadTarget.reads(rig, ReadLevel.valueOf(level.toUpperCase(Locale.ROOT)), at,
                window);
        client = new RecordedClosedLoop(params, target, window, payload);
        reads = perCall(params, READS);
    }

    /**
     * Followers promise not to vote for the shortest election timeout, so that the leader has a
     * lease.
     */
    private static final class WithLease implements RigCustomizer {
        @Override
        public RaftConfig config(final RaftConfig usual) {
            return usual.withPromise(usual.electionTimeoutNsMin());
        }
    }

    @Setup(Level.Iteration)
    public void begin() {
        client.begin();
    }

    @Benchmark
    @OperationsPerInvocation(READS)
    public void read() {
        client.complete(reads);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        client.end(iteration);
    }

    @TearDown(Level.Trial)
    public void stop() {
        client.close();
        target.close();
        rig.close();
    }
}
