package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.IndependentClients;
import io.quorate.benchmarks.load.TimedLoadLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.remote.CommitBenchmarkBase;
import io.quorate.benchmarks.remote.PutLoadTarget;
import io.quorate.node.NodeCounter;
import io.quorate.results.Links;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How many commands a second do members commit that are processes on hosts of their own, and how
 * long does each take? By default they have the settings of {@code examples/}. On a network with
 * sites, the member that is nearest to the client leads.
 *
 * <p>Expect a window of 1 to take somewhat longer with more members, as a majority is larger, and a
 * window of 1,024 to be slower by the processor time that each further follower needs.
 *
 * <p>The members' JIT compilers take both processors of a small host for 15 seconds and more, so it
 * warms up for 30.
 */
@BenchmarkQuestion("How many commands a second does a cluster of separate processes commit?")
@Warmup(iterations = 15, time = 2)
@Measures(members = Members.PROCESSES, traits = Trait.COUNTS_PER_CALL,
        histogram = "deployed-commit", settings = "durability=page-cache",
        ranges = "clients=0..25000")
public class DeployedCommitsBenchmark extends CommitBenchmarkBase {
    @Param({"3"})
    public int nodes;

    /** {@code hosts}, {@code loopback}, {@code loopback-64k} or {@code ssh}; see {@link Links}. */
    @Param({"hosts"})
    public String links;

    /** {@code none}, a preset or a TOML file; see docs/measure/tune.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public String roundTrip;

    /** Independent TCP clients with one put each; 0 for one client with a window. */
    @Param({"0"})
    public int clients;

    /** Further TCP clients of the leader, which only keep their sessions open. */
    @Param({"0"})
    public int idleClients;

    /** The folder of an unpacked server, such as an earlier release; empty for this build. */
    @Param({""})
    public String server;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private ProcessCluster cluster;
    private IdleCrowd idle;
    private IndependentClients independent;              // null without clients
    private long term;
    private RunningMembers running;

    @Override
    protected TimedLoadLoop open(final BenchmarkParams params) {
        cluster = new ProcessCluster(new DeployedMembers(params).plan());
        cluster.awaitLeader();                           // a start can outlast a call's timeout
        cluster.leadNearClient();
        idle = new IdleCrowd(cluster, idleClients);
        idle.connect();
        if (clients == 0) {
            return withWindow(new PutLoadTarget(cluster.client(), cluster.remote().members(),
                    window, payload));
        }
        independent =
                new IndependentClients(MemberProtocol.of(cluster, clients, false), payload, 0);
        term = cluster.awaitLeader().counter(NodeCounter.TERM);
        return independent;
    }

    @Override
    protected void verify() {
        if (independent == null) {
            super.verify();
            return;
        }
        independent.verify();
        if (cluster.awaitLeader().counter(NodeCounter.TERM) != term) {
            throw new IllegalStateException("the cluster has lost its leader during an iteration,"
                    + " so the result would include a failover; run it again");
        }
    }

    @Setup(Level.Iteration)
    public void watchMembers() {
        running = new RunningMembers(
                cluster.members().stream().map(MemberProcess::handle).toList());
    }

    @TearDown(Level.Iteration)
    public void requireAllMembers() {
        try {
            cluster.verify();
            running.requireAllRan();
            idle.verify();
        } catch (final IllegalStateException e) {
            CloseHelper.closeAll(idle, cluster);         // JMH skips the trial's teardown
            throw e;
        }
    }

    @Override
    protected void end() {
        try (ProcessCluster ending = cluster) {
            CloseHelper.closeAll(independent, idle);
            ending.awaitCaughtUp();
        }
    }
}
