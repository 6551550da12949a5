package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberLoadTarget;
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
 * How fast does a follower catch up after missing {@code behind} entries, and how does that affect
 * commits? The follower restarts and receives the entries while a closed loop keeps {@code window}
 * commands outstanding at the leader ({@link #catchUp}). The {@link #baseline} is the time of
 * 5,000 windows of commands with all members running, or of fewer over a network.
 *
 * <p>The score is the time from the end of the follower's restart until it has applied all that it
 * missed, and lags no more than is usual under load. It includes its new connections and the
 * leader's search for the end of its log; {@code behind} divided by it is the rate. Expect half of
 * {@link FloorBenchmark}'s rate, and a p99 of the commits meanwhile (in the run's folder) within
 * three times the baseline's. With {@code threading=inline} the follower's work also delays the
 * leader, unlike on separate machines. The follower's log is opened on that thread too, so the
 * timeouts are long.
 *
 * <p>The first three or four measurements take twice as long, as the code for catching up runs at
 * no other time and is not compiled yet. The warm-up covers them, since the floor is measured with
 * compiled code too.
 */
@BenchmarkQuestion("How fast does a follower catch up, and how does that affect commits?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(5)
@Warmup(iterations = 12)
@Measurement(iterations = 5)
@Measures(settings = {"election-timeout=3s..6s"},
        traits = Trait.STOPS_FOLLOWER)
public class CatchUpBenchmark extends ClusterParams {
    @Param({"1"})
    public int window;

    /** How many entries the follower has missed. */
    @Param({"1000000"})
    public int behind;

    ClusterRig rig;

    private BackgroundLoadPace pace;
    private MemberLoadTarget liveTarget;
    private MemberLoadTarget fastTarget;
    private RecordedClosedLoop live;
    private ClosedLoop fast;
    private LaggingFollower away;
    private boolean isCatchUp;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = launch(params);
        pace = BackgroundLoadPace.of(rig.config(), window);
        liveTarget = MemberLoadTarget.commands(rig, window);
        fastTarget = MemberLoadTarget.commands(rig, pace.fillWindow());
        fast = new ClosedLoop(fastTarget, pace.fillWindow(), payload);
        isCatchUp = params.getBenchmark().endsWith(".catchUp");
        live = new RecordedClosedLoop(params, liveTarget,
                window,
                payload);
    }

    /** Crashes a follower, commits {@code behind} entries, and restarts it. */
    @Setup(Level.Iteration)
    public void prepare() {
        if (isCatchUp) {
            rig.prepareRestarts(() -> {});
            away = LaggingFollower.crash(rig, liveTarget.member(), window);
            fast.completeExactly(behind);
            away.restart();
        }
        live.beginAtOnce();
    }

    @Benchmark
    @Measures(histogram = "catch-up-none", ignores = "behind")
    public void baseline() {
        live.complete(pace.baseline());
    }

    @Benchmark
    @Measures(histogram = "catch-up")
    public void catchUp() {
        pace.runUntil(rig, live, "the follower to catch up", away::hasCaughtUp);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        live.end(iteration);
        rig.verify();
    }

    @TearDown(Level.Trial)
    public void stop() {
        live.close();
        liveTarget.close();
        fastTarget.close();
        rig.close();
    }
}
