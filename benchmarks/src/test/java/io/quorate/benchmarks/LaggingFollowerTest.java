package io.quorate.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.MemberLoadTarget;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

@Tag("ci")
@Timeout(120)
class LaggingFollowerTest {
    private static final int PAYLOAD = 1024;

    @Test
    void aSnapshotIsInstalledEvenIfAnotherMemberLeadsByThen() {
        final SnapshotBenchmark benchmark = startSnapshots("installed", 64, 1);
        try {
            benchmark.prepare();
            final ClusterRig rig = benchmark.rig;
            final Member away = furthestBehind(rig);
            rig.await("a leader", () -> rig.leader() != null);
            rig.crash(rig.leader());

            benchmark.installed();

            assertTrue(away.snapshotIndex() > 0, rig.toString());
        } finally {
            benchmark.stop();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"baseline", "taken", "installed"})
    void noCommandOfTheSetUpIsOutstandingWhenTheTimedPartBegins(final String method) {
        final SnapshotBenchmark benchmark = startSnapshots(method, 8192, 1);
        try {
            benchmark.prepare();

            assertEquals(benchmark.client.offered(), benchmark.target.completed());
        } finally {
            benchmark.stop();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFewMegabytesOfUnmeasuredCommandsPurgeTheLogsOfAnyState(final int megabytes) {
        final SnapshotBenchmark benchmark = startSnapshots("installed", 1, megabytes);
        try {
            benchmark.prepare();
            final Member away = furthestBehind(benchmark.rig);

            assertEquals(1024, benchmark.client.offered());
            assertTrue(benchmark.target.member().lastIndex() * PAYLOAD < 32 << 20,
                    benchmark.rig.toString());
            benchmark.installed();
            assertTrue(away.snapshotIndex() > 1024, benchmark.rig.toString());
        } finally {
            benchmark.stop();
        }
    }

    @Tag("long")
    @Test
    void theShortSegmentsOfASnapshotBenchmarkHoldCommandsOfAMegabyte() {
        final SnapshotBenchmark benchmark = startSnapshots("baseline", 1,
                Map.of("megabytes", 0, "payload", 1 << 20, "storage", "chronicle"));
        try {
            benchmark.client.complete(2);

            assertTrue(benchmark.target.completed() >= 2, benchmark.rig.toString());
        } finally {
            benchmark.stop();
        }
    }

    @Test
    void aWaitUnderLoadFailsAtItsLimitAndSaysWhatItWaitedFor() {
        final SnapshotBenchmark benchmark = startSnapshots("baseline", 1, 0);
        final BackgroundLoadPace pace = new BackgroundLoadPace(1, 1, 1, Duration.ofSeconds(1));
        try {
            final String message = assertThrows(IllegalStateException.class,
                    () -> pace.runUntil(benchmark.rig, benchmark.client, "a snapshot", () -> false))
                    .getMessage();

            assertTrue(message.startsWith("waited 1 s for a snapshot while commits"), message);
        } finally {
            benchmark.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 500, 3000})
    void aFollowerThatMissedFewEntriesIsTimedUntilItHasThemAll(final int behind) {
        final CatchUpBenchmark benchmark = new CatchUpBenchmark();
        benchmark.window = 1;
        benchmark.payload = PAYLOAD;
        benchmark.behind = behind;
        benchmark.start(catchUpParams());
        try {
            benchmark.prepare();
            final Member away = furthestBehind(benchmark.rig);

            benchmark.catchUp();

            assertTrue(away.history().applied() >= behind, benchmark.rig.toString());
        } finally {
            benchmark.stop();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 10, 3000})
    void aWideWindowFillsTheLogWithExactlyTheMissedCommands(final int behind) {
        final BenchmarkParams params = catchUpParams();
        try (ClusterRig rig = ClusterParams.launch(params);
                MemberLoadTarget target = MemberLoadTarget.commands(rig, 1024)) {
            final ClosedLoop loop = new ClosedLoop(target, 1024, PAYLOAD);

            loop.completeExactly(behind);

            assertEquals(behind, loop.offered());
            assertEquals(behind, target.completed());
        }
    }

    @Test
    void aFollowerHasNotCaughtUpWhileItLacksOneEntryThatItMissed() {
        final BenchmarkParams params = catchUpParams();
        try (ClusterRig rig = ClusterParams.launch(params);
                MemberLoadTarget target = MemberLoadTarget.commands(rig, 1)) {
            final LaggingFollower away = LaggingFollower.crash(rig, target.member(), 1);
            new ClosedLoop(target, 1, PAYLOAD).complete(1);
            away.restart();

            assertFalse(away.hasCaughtUp(), rig.toString());
            rig.awaitLeader();
            assertTrue(away.hasCaughtUp(), rig.toString());
        }
    }

    private static SnapshotBenchmark startSnapshots(final String method, final int window,
            final int megabytes) {
        return startSnapshots(method, window, Map.of("megabytes", megabytes));
    }

    private static SnapshotBenchmark startSnapshots(final String method, final int window,
            final Map<String, Object> given) {
        final BenchmarkParams params =
                params(SnapshotBenchmark.class.getName() + "." + method, given);
        final SnapshotBenchmark benchmark = new SnapshotBenchmark();
        benchmark.window = window;
        benchmark.payload = Integer.parseInt(params.getParam("payload"));
        benchmark.start(params);
        return benchmark;
    }

    private static Member furthestBehind(final ClusterRig rig) {
        return rig.members().stream().min(Comparator.comparingLong(Member::lastIndex))
                .orElseThrow();
    }

    private static BenchmarkParams catchUpParams() {
        return params(CatchUpBenchmark.class.getName() + ".catchUp", Map.of());
    }

    private static BenchmarkParams params(final String benchmark, final Map<String, Object> given) {
        final Map<String, Object> all = new HashMap<>(Map.of("transport", "loopback",
                "storage", "mapped", "threading", "inline", "payload", PAYLOAD, "heartbeat", "50ms",
                "election-timeout", "500ms..1s"));
        all.putAll(given);
        final WorkloadParams workload = new WorkloadParams();
        all.forEach((key, value) -> workload.put(key, value.toString(), 0));
        final IterationParams once =
                new IterationParams(IterationType.WARMUP, 1, TimeValue.NONE, 1);
        return new BenchmarkParams(benchmark, "", false, 1, new int[] {1}, List.of(), 1, 0, once,
                once, Mode.SingleShotTime, workload, TimeUnit.SECONDS, 1, "", List.of(), "", "", "",
                "", TimeValue.NONE);
    }
}
