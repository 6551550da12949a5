package io.quorate.benchmarks;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Trial;
import java.util.Map;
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
import org.openjdk.jmh.runner.IterationType;

/**
 * How long does an election take in virtual time? The real Raft core runs on machines that cost
 * nothing, so hundreds of elections take a second, and up to 15 members fit on any host.
 *
 * <p>The virtual times are in the recorded trials, so start it with {@code quorate run}. JMH's own
 * score is only what the simulation costs.
 */
@BenchmarkQuestion("How long does an election take in virtual time, with up to 15 members?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 0)
@Measurement(iterations = 100)
@Measures(members = Members.SIMULATED, headline = "election", trialSeconds = 0.01,
        settings = "check.timeout=30ms", ranges = "nodes=3..15")
public class SimulatedElectionBenchmark {
    @Param({"3"})
    public int nodes;

    /** {@code none}, a preset or a TOML file; see docs/measure/tune.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public String roundTrip;

    @Param({"42"})
    public int seed;

    /** Any settings of elections, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private final RunPart part = RunPart.ofThisJvm();
    private VirtualElectionRunner elections;
    private Map<String, String> inForce;
    private int trials;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        ParameterRanges.check(params);
        inForce = JmhParamsConverter.of(params);
        elections = new VirtualElectionRunner(VirtualClusterSettings.of(nodes,
                MemberSettings.parse(MemberSettings.of(inForce), 3).timing(),
                NetworkFiles.of(inForce)).seed(ForkSeed.ofThisFork(seed)));
    }

    @Benchmark
    public void elect(final BenchmarkParams params, final IterationParams iteration) {
        final VirtualElectionRunner.VirtualElectionResult result = elections.next();
        final Trial trial = Trial
                .of(params.getBenchmark(), inForce, trials++, ForkSeed.ofThisFork(seed))
                .with(Map.of(Measure.ELECTION_NS, result.electionNs(),
                        Measure.DETECT_NS, result.detectNs(), Measure.STAND_NS, result.standNs(),
                        Measure.VOTE_NS, result.voteNs(), Measure.ANNOUNCE_NS, result.announceNs(),
                        Measure.ROUNDS, (long) result.rounds()));
        part.record(iteration.getType() == IterationType.WARMUP ? trial.flagged(Trial.WARMUP)
                : trial);
    }

    @TearDown(Level.Trial)
    public void stop() {
        part.close();
    }
}
