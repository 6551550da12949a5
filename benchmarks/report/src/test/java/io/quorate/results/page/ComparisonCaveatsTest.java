package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunJournal;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Runs;
import io.quorate.results.run.Trial;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An answer names what it has left out, and what limits it. */
class ComparisonCaveatsTest {
    @TempDir
    private Path results;

    private Path run(final BiConsumer<Runs, RunFolder> content) {
        final Runs runs = new Runs(results).typed("compare", "a", "b");
        final RunFolder run = runs.start("side");
        content.accept(runs, run);
        run.finish();
        return run.path();
    }

    private Path commits(final String key, final String... values) {
        return run((runs, run) -> Stream.of(values)
                .forEach(value -> runs.throughput(run, Map.of(key, value), 6, 1010)));
    }

    private static Comparison compare(final Path a, final Path b) {
        return Comparison.of(a, b, Comparison.Options.DEFAULT);
    }

    @Test
    void aHeadlineWithTooFewTrialsIsNamedAndLeavesTheComparisonOpen() {
        final BiConsumer<Runs, RunFolder> content = (runs, run) -> {
            runs.throughput(run, Map.of(), 6, 1000);
            runs.failovers(run, Runs.params(10), 2, 2, 40);
        };
        final Comparison comparison = compare(run(content), run(content));

        assertTrue(ComparisonSummary.sentences(comparison).endsWith("Not compared:"
                + " FailoverTime.failover failover, because a median needs 5 trials.\n"));
        assertFalse(comparison.isSettled());
    }

    @Test
    void aMissedRateIsNamedWithItsSide() {
        assertEquals(List.of("in B, the offered rate was not reached at rate=5000, so those"
                + " latencies include the wait in a growing queue"),
                compare(commits("rate", "1000"), commits("rate", "5000")).caveats());
    }

    @Test
    void aSettingWithoutEffectIsRepeatedWithEveryAnswer() {
        final Path run = commits("window", "1");
        new RunJournal(List.of(), null, List.of("dir has no effect"), List.of()).write(run);
        final RecordedRun recorded = RecordedRun.open(run);

        for (final Object answer : List.of(ComparisonTable.headlines(compare(run, run)),
                ComparisonTable.markdown(compare(run, run)),
                ComparisonSummary.json(compare(run, run)),
                RunNotes.of(recorded))) {
            assertTrue(answer.toString().contains("dir has no effect"), answer.toString());
        }
    }

    @Test
    void trialsThatHadTheRunsOwnSeedAreSaidToBeOfAnEarlierVersion() {
        final List<String> caveats = compare(
                run((runs, run) -> runs.failovers(run, Map.of("seed", "42"), 2, 5, 40)),
                run((runs, run) -> runs.failovers(run, Map.of("seed", "7"), 2, 5, 40))).caveats();

        assertEquals(1, caveats.size());
        assertTrue(caveats.get(0).startsWith("in A, an earlier version"), caveats.toString());
    }

    @Test
    void missedTrialsAreCounted() {
        final BiConsumer<Runs, RunFolder> content = (runs, run) -> {
            runs.failovers(run, Runs.params(10), 2, 4, 40);
            try (RunPart part = RunPart.in(run.path(), 2, 102)) {
                part.record(Trial.of(Runs.FAILOVER, Runs.params(10), 0, 1).flagged(Trial.MISSED));
            }
        };

        assertTrue(compare(run(content), run(content)).caveats().toString()
                .contains("in 1 of 9 trials an election had begun before the fault"));
    }

    @Test
    void aSettingWhoseTrialsWereAllMissedIsNamed() {
        final BiConsumer<Runs, RunFolder> content = (runs, run) -> {
            runs.failovers(run, Runs.params(10), 2, 4, 40);
            try (RunPart part = RunPart.in(run.path(), 2, 102)) {
                part.record(Trial.of(Runs.FAILOVER, Runs.params(10), 0, 1).flagged(Trial.MISSED));
                part.record(Trial.of(Runs.FAILOVER, Runs.params(2), 0, 1).flagged(Trial.WARMUP));
                part.record(Trial.of(Runs.FAILOVER, Runs.params(2), 1, 1).flagged(Trial.MISSED));
            }
        };

        final String caveats = compare(run(content), run(content)).caveats().toString();

        assertTrue(caveats.contains("has no figure for heartbeat=2ms, because"), caveats);
        assertFalse(caveats.contains("heartbeat=10ms"), caveats);
    }

    @Test
    void repeatsOfAScenarioWithoutATimeAreCounted() {
        final BiConsumer<Runs, RunFolder> content = (runs, run) -> {
            try (RunPart part = RunPart.in(run.path(), 0, 100)) {
                for (int i = 0; i < 8; i++) {
                    final Trial trial = Trial.of("scenario.cut", Runs.params(10), i, 1);
                    part.record(i < 2 ? trial : trial.with(Measure.FAILOVER_NS, 1000 + i));
                }
            }
        };

        assertTrue(compare(run(content), run(content)).caveats().toString()
                .contains("2 of 8 repeats have no failover time"));
    }
}
