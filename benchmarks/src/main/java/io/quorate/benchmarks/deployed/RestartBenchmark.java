package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.remote.PutLoadTarget;
import io.quorate.results.Links;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

/**
 * How soon is a restarted member back at 90 % of its speed? Three members run under a closed loop,
 * started by the server's launcher with the settings of {@code examples/}. The leader is stopped
 * and launched again, and its priority makes it lead again once it has caught up. It is the leader
 * because a majority does not wait for a slow follower, and because a leader runs the most code.
 *
 * <p>The time runs from the launch to the end of the first second in which the member has led at 90
 * % of the usual rate. That is the median of the seconds before this and all earlier restarts, as a
 * shared host changes its speed for seconds at a time.
 *
 * <p>On a small host expect the processor time of the member's JIT compilers, divided by the share
 * of a processor that the load leaves them.
 */
@BenchmarkQuestion("How soon is a restarted member back at 90 % of its speed?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 1)                                  // the second member has not led before
@Measurement(iterations = 5)
@Measures(members = Members.PROCESSES, trialSeconds = 28,
        settings = {"durability=page-cache", "priority.1=3", "priority.2=2", "priority.hold=100ms"})
public class RestartBenchmark {
    private static final double SHARE = 0.9;
    private static final int PAYLOAD = 32;
    private static final int WARMUP_SECONDS = 15;
    private static final int SETTLING_SECONDS = 3;
    private static final int USUAL_SECONDS = 5;
    private static final int SECONDS_MAX = 120;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    @Param({"64"})
    public int window;

    /** {@code hosts}, {@code loopback}, {@code loopback-64k} or {@code ssh}; see {@link Links}. */
    @Param({"hosts"})
    public String links;

    /** {@code none}, a preset or a TOML file; see docs/measure/tune.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public String roundTrip;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private final List<Long> usualRates = new ArrayList<>();
    private ProcessCluster cluster;
    private MemberProcess restarted;
    private PutLoadTarget target;
    private ClosedLoop loop;
    private long usualRate;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        cluster = new ProcessCluster(new DeployedMembers(params).plan()
                .launcher(host -> ServerLauncher.prepared(host, "on").command()));
        restarted = cluster.member(1);
        cluster.awaitLeader();
        target = new PutLoadTarget(cluster.client(), cluster.remote().members(), window, PAYLOAD);
        loop = new ClosedLoop(target, window, PAYLOAD);
        commitFor(WARMUP_SECONDS);
    }

    @Setup(Level.Iteration)
    public void measureAndStopLeader() {
        commitFor(SETTLING_SECONDS);
        for (int second = 0; second < USUAL_SECONDS; second++) {
            usualRates.add(commitFor(1));
        }
        usualRate = usualRates.stream().sorted().toList().get(usualRates.size() / 2);
        restarted.stop();
        commitFor(1);
        restarted.awaitEnd();
    }

    @Benchmark
    public void fullSpeed() {
        final long deadlineNs = System.nanoTime() + SECONDS_MAX * SECOND_NS;
        restarted.start();
        while (!leadsASecondAtFullSpeed()) {
            cluster.verify();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException(String.format(Locale.ROOT, "member 1 did not regain"
                        + " leadership and reach 90 %% of %,d commits/s within %d s; is the host"
                        + " busy with other work? %s", usualRate, SECONDS_MAX, cluster.members()));
            }
        }
    }

    private boolean leadsASecondAtFullSpeed() {
        if (!restarted.leads()) {
            loop.complete(window);
            return false;
        }
        return commitFor(1) >= SHARE * usualRate && restarted.leads();
    }

    /** Runs the load, and returns its commits per second. */
    private long commitFor(final int seconds) {
        final long startNs = System.nanoTime();
        long commits = 0;
        while (System.nanoTime() - startNs < seconds * SECOND_NS) {
            loop.complete(window);
            commits += window;
        }
        return commits * SECOND_NS / (System.nanoTime() - startNs);
    }

    @TearDown(Level.Trial)
    public void stop() {
        ForkRemark.print("the usual rate was %,d commits/s", usualRate);
        loop.drain();
        target.verify();
        target.close();
        try (ProcessCluster ending = cluster) {
            ending.verify();
        }
    }
}
