package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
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
 * How does a snapshot affect commits? A closed loop keeps {@code window} commands outstanding at a
 * leader whose state machine has {@code megabytes} of state, while the leader takes a snapshot
 * ({@link #taken}), or while a restarted member receives one, restores it and catches up ({@link
 * #installed}). The {@link #baseline} is the time of 5,000 windows of commands without a
 * snapshot, or of fewer over a network.
 *
 * <p>The score is the time of that. More important are the latencies, in the run's folder and by
 * {@code -prof latency}: expect a p99 within three times the baseline's. They are those of a closed
 * loop: a stall counts once for each command of the window. With {@code threading=inline} the
 * restarted member's work also delays the leader, unlike on separate machines.
 */
@BenchmarkQuestion("How does taking or installing a snapshot affect commits?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(2)
@Warmup(iterations = 2)
@Measurement(iterations = 10)
public class SnapshotBenchmark extends LoadParams {
    private static final int COMMANDS_BEFORE = 1024;      // of each iteration
    private static final int FILL_BYTES = 4 << 20;        // the shortest log segment

    @Param({"1"})
    public int window;

    /** The size of the state, in MiB. */
    @Param({"256"})
    public int megabytes;

    ClusterRig rig;
    MemberLoadTarget target;
    RecordedClosedLoop client;

    private BackgroundLoadPace pace;
    private LaggingFollower away;
    private boolean isInstall;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        rig = launch(params);
        pace = BackgroundLoadPace.of(rig.config(), window);
        target = MemberLoadTarget.commands(rig, window);
        isInstall = params.getBenchmark().endsWith(".installed");
        client = new RecordedClosedLoop(params, target, window, payload);
        if (isInstall) {
            rig.prepareRestarts(() -> {});
        }
    }

    /** Leaves no command outstanding, because its latency would include this untimed work. */
    @Setup(Level.Iteration)
    public void prepare() {
        client.complete(rig.config().network().isNone() ? COMMANDS_BEFORE : window);
        client.drain();
        if (isInstall) {
            away = LaggingFollower.crash(rig, target.member(), window);
            purgeMissedEntries();
            away.restart();
        }
        client.beginAtOnce();
    }

    /**
     * Purges every log, because any member may lead by the time the follower is back. A log drops
     * only whole segments, which the measured window could take hours to fill.
     */
    private void purgeMissedEntries() {
        try (MemberLoadTarget wide = MemberLoadTarget.commands(rig, pace.fillWindow())) {
            final ClosedLoop filler = new ClosedLoop(wide, pace.fillWindow(), payload);
            rig.await("the logs to drop what the follower missed", pace.limit().toNanos(), () -> {
                filler.completeExactly(Math.max(1, FILL_BYTES / payload));
                rig.awaitLeader();
                rig.members().stream().filter(Member::isAlive).forEach(this::snapshotWithoutLoad);
                return away.needsSnapshot();
            });
        }
    }

    private void snapshotWithoutLoad(final Member member) {
        final long applied = member.appliedIndex();
        member.node().takeSnapshot();
        rig.await("a snapshot of member " + member.id(), pace.limit().toNanos(),
                () -> member.snapshotIndex() >= applied);
    }

    @Benchmark
    @Measures(histogram = "snapshot-none")
    public void baseline() {
        client.complete(pace.baseline());
    }

    @Benchmark
    @Measures(histogram = "snapshot-taken")
    public void taken() {
        final Member member = target.member();
        final long before = member.snapshotIndex();
        member.node().takeSnapshot();
        pace.runUntil(rig, client, "a snapshot", () -> member.snapshotIndex() > before);
    }

    @Benchmark
    @Measures(traits = Trait.STOPS_FOLLOWER, histogram = "snapshot-installed")
    public void installed() {
        pace.runUntil(rig, client, "the follower to install a snapshot and catch up",
                away::hasCaughtUp);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        client.end(iteration);
        rig.verify();
    }

    @TearDown(Level.Trial)
    public void stop() {
        client.close();
        target.close();
        rig.close();
    }
}
