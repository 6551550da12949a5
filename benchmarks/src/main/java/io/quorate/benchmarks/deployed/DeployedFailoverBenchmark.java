package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.trial.TrialRunner;
import io.quorate.internal.node.config.Units;
import io.quorate.results.Links;
import java.util.concurrent.TimeUnit;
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
import org.openjdk.jmh.infra.IterationParams;

/**
 * How long are writes impossible when the leader's process is killed, or falls silent? Each member
 * is a process, by default with the settings of {@code examples/}. The time runs from the fault
 * until a client over the network has the answer to a command that it sent after that. The member
 * then starts again, or is resumed.
 *
 * <p>After {@code kill -9}, expect some milliseconds with any heap. After a pause, expect the
 * time that the failure detector needs.
 */
@BenchmarkQuestion("How long are writes impossible when the leader's process is killed or paused?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(2)
@Warmup(iterations = 1)
@Measurement(iterations = 20)
@Measures(members = Members.PROCESSES, traits = Trait.STOPS_LEADER, headline = "failover",
        trialSeconds = 13, settings = {"durability=page-cache", "check.timeout=30ms"},
        ranges = "fault=kill9|pause")
public class DeployedFailoverBenchmark {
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

    /** How much heap each member touches as it starts, in MiB. */
    @Param({"256"})
    public int touchedMib;

    @Param({"42"})
    public int seed;

    /** {@code kill9}, or {@code pause}, which closes no link and so is silent. */
    @Param({"kill9"})
    public String fault;

    /** How long each trial at least watches for needless elections, before its fault. */
    @Param({"0"})
    public String calm;

    /** The folder of an unpacked server, such as an earlier release; empty for this build. */
    @Param({""})
    public String server;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private ProcessCluster cluster;
    private LeaderFaultTrial faults;
    private TrialRunner trials;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        final DeployedMembers members = new DeployedMembers(params);
        cluster = new ProcessCluster(members.plan().touchedHeap((long) touchedMib << 20));
        cluster.awaitLeader();
        faults = new LeaderFaultTrial(cluster, Fault.ofLabel(fault), members.schedule(),
                Units.parseDuration(calm), members.seed());
        trials = new TrialRunner(faults, params, members.seed());
    }

    @Setup(Level.Invocation)
    public void prepare() {
        trials.prepare();
    }

    @Benchmark
    public void failover() {
        trials.perform();
    }

    @TearDown(Level.Invocation)
    public void recover(final IterationParams iteration) {
        trials.recover(iteration);
    }

    @TearDown(Level.Trial)
    public void stop() {
        trials.close();
        faults.close();
        try (ProcessCluster ending = cluster) {
            ending.verify();
        }
    }
}
