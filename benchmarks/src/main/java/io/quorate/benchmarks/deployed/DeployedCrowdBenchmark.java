package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.node.NodeCounter;
import io.quorate.results.Links;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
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
 * How long does it take to serve TCP clients that all connect at once? The time runs until each has
 * connected to the leader, opened a session and committed a write. Each trial also prints the
 * longest gap between the leader's heartbeats, and how much the leader's memory has grown.
 *
 * <p>Expect the handshakes to take most of the time with keys. There is no warm-up, because a crowd
 * is most likely to come to members that have just started.
 */
@BenchmarkQuestion("How long does it take to serve TCP clients that all connect at once?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Measures(members = Members.PROCESSES, trialSeconds = 35,
        settings = {"durability=page-cache", "security=required"})
public class DeployedCrowdBenchmark {
    private static final int MEMBERS = 3;

    @Param({"1000"})
    public int clients;

    /** {@code hosts}, {@code loopback}, {@code loopback-64k} or {@code ssh}; see {@link Links}. */
    @Param({"hosts"})
    public String links;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private ProcessCluster cluster;
    private TcpCrowd crowd;
    private MemberProcess leader;
    private HeartbeatGaps gaps;
    private long term;
    private long memoryBytes;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        cluster = new ProcessCluster(new DeployedMembers(params).plan());
    }

    @Setup(Level.Invocation)
    public void prepare() {
        leader = cluster.awaitLeader();
        crowd = new TcpCrowd(cluster.remote(), cluster.members().indexOf(leader) + 1, clients);
        cluster.awaitRest();
        term = leader.counter(NodeCounter.TERM);
        memoryBytes = leader.memoryBytes();
        gaps = new HeartbeatGaps(cluster.member(cluster.leaderId() % MEMBERS + 1));
    }

    @Benchmark
    public void connect() {
        crowd.writeByAll();
    }

    @TearDown(Level.Invocation)
    public void leave() {
        gaps.report(clients + " clients connect");
        ForkRemark.print("the leader's memory grew by %.1f KiB per client",
                (leader.memoryBytes() - memoryBytes) / 1024.0 / clients);
        final boolean isSameLeader = leader.leads() && leader.counter(NodeCounter.TERM) == term;
        CloseHelper.closeAll(gaps, crowd);
        if (!isSameLeader) {
            cluster.close();                             // JMH skips the trial's teardown
            throw new IllegalStateException("the cluster lost its leader while the clients were"
                    + " connecting, so the result would include a failover");
        }
    }

    @TearDown(Level.Trial)
    public void stop() {
        try (ProcessCluster ending = cluster) {
            ending.verify();
        }
    }
}
