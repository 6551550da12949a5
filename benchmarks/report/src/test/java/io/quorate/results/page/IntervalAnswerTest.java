package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.TextTable;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Git;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalAnswerTest {
    @TempDir
    private Path results;

    /** A run in which only the given check interval has needless elections. */
    private IntervalAnswer answer(final int restlessMs) {
        final RunFolder run = RunFolder.create(results,
                new RunPlan("quick", List.of("quick"), Map.of(), 1, List.of()),
                new Environment(Map.of()), Git.NONE);
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            for (final int ms : new int[] {2, 10, 50}) {
                for (int trial = 0; trial < 8; trial++) {
                    part.record(trial(Map.of("heartbeatMs", "" + ms), trial, 7L * ms, 0));
                    part.record(trial(Map.of("heartbeatMs", "10", "detector", "leader-check",
                            "checkIntervalMs", "" + ms), trial, 6L * ms, ms == restlessMs ? 1 : 0));
                }
            }
        }
        run.finish();
        return IntervalAnswer.of(RecordedRun.open(run.path())).orElseThrow();
    }

    private static Trial trial(final Map<String, String> params, final int number, final long ms,
            final long needless) {
        return Trial.of("a.FailoverTimeBenchmark.failover", params, number, 1).with(Map.of(
                Measure.FAILOVER_NS, ms * 1_000_000 + number, Measure.NEEDLESS_ELECTIONS, needless,
                Measure.WATCHED_NS, 1_000_000_000L));
    }

    @ParameterizedTest
    @CsvSource({"0, From check.interval = 2ms up", "2, From check.interval = 10ms up",
        "10, From check.interval = 50ms up", "50, Even the longest check.interval"})
    void anIntervalIsAdvisedOnlyIfNoLongerOneDeposedAHealthyLeader(final int restlessMs,
            final String advice) {
        final List<String> sentences = answer(restlessMs).sentences();

        assertTrue(sentences.get(0).startsWith("From heartbeat = 2ms up, there was no needless"
                + " election. At 2ms, a failover takes 14.00 ms"), sentences.get(0));
        assertTrue(sentences.get(1).startsWith(advice), sentences.get(1));
    }

    @Test
    void theCaptionSaysHowLongEachIntervalWasWatchedAndThatNoWriteWasSynced() {
        final String caption = answer(0).method();

        assertTrue(caption.contains("counts them for 8 s or more. No write waits for fsync."),
                caption);
    }

    @Test
    void failoversOfProcessesAreNotCalledLoadedBecauseTheWritesStopBeforeTheFault() {
        final RunFolder run = RunFolder.create(results,
                new RunPlan("experiment", List.of("experiment"), Map.of(), 1, List.of()),
                new Environment(Map.of()), Git.NONE);
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            for (int trial = 0; trial < 8; trial++) {
                part.record(Trial.of("a.DeployedFailoverBenchmark.failover",
                        Map.of("heartbeat", "50ms", "fault", "pause"), trial, 1)
                        .with(Map.of(Measure.FAILOVER_NS, 240_000_000L + trial)));
            }
        }
        run.finish();
        final IntervalAnswer answer = IntervalAnswer.of(RecordedRun.open(run.path())).orElseThrow();

        assertEquals(List.of("Failover"),
                answer.plot().panels().stream().map(Plot.Panel::title).toList());
        assertTrue(answer.method().contains("strikes an idle leader"), answer.method());
    }

    @Test
    void theNeedlessElectionsOfAllTrialsAreAddedUp() {
        assertEquals(
                List.of("0 in 8 s", "0 in 8 s", "0 in 8 s", "8 in 8 s", "0 in 8 s", "0 in 8 s"),
                TextTable.read(answer(2).table().toString()).stream()
                        .map(row -> row.get("needless"))
                        .toList());
    }
}
