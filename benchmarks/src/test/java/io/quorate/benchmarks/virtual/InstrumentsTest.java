package io.quorate.benchmarks.virtual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import io.quorate.benchmarks.load.StallingTarget;
import io.quorate.benchmarks.load.TimedLoadLoop;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonRow;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import io.quorate.results.run.TrialsCsvFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The suite's own measurements find what was planted, and find nothing where nothing is. */
@Tag("ci")
class InstrumentsTest {
    private static final int PLANTED_MS = 5;
    private static final int STALL_MS = 200;
    private static final int FORKS = 8;
    private static final int TRIALS = 40;
    private static final int COMMANDS = 10_000;
    private static final VirtualClusterSettings CALM =
            VirtualClusterSettings.of(3, 50, 100, VirtualClusterSettings.Wire.of(0.05));

    @TempDir
    private Path results;

    /** One in twenty may differ by chance; more than five do so once in a thousand tries. */
    @Test
    @Tag("long")
    void equalThingsAreNotCalledDifferentMoreOftenThanChanceAllows() {
        final List<Comparison> all =
                IntStream.range(0, 20).mapToObj(i -> compare(CALM, CALM, 2L * i)).toList();

        assertTrue(all.stream().noneMatch(each -> each.rows().isEmpty()));
        assertTrue(all.stream().filter(each -> each.count(ComparisonVerdict.DIFFERENT) > 0)
                .count() <= 5);
    }

    @Test
    void aDelayInTheHandlingOfVotesIsFoundAndAttributedToTheVote() {
        final ComparisonRow most = compare(CALM, VirtualClusterSettings.of(3, 50, 100,
                CALM.wire().holdingVotes(PLANTED_MS)), 1000).rows().stream()
                .filter(row -> !row.metric().isMain())
                .max(Comparator.comparingDouble(row -> Math.abs(differenceMs(row)))).orElseThrow();

        assertEquals(Measure.VOTE_NS.title(), most.metric().name());
        assertEquals(ComparisonVerdict.DIFFERENT, most.verdict());
        assertEquals(PLANTED_MS, differenceMs(most), 0.1 * PLANTED_MS);
    }

    private static double differenceMs(final ComparisonRow row) {
        return (row.b().figure().estimate() - row.a().figure().estimate()) / 1e6;
    }

    @Test
    void aStallIsSeenByTheOpenLoopAndNotByTheClosedOne() {
        assertTrue(p99Ms(new RecordedOpenLoop(stalling(), 10_000, COMMANDS, 32)) > STALL_MS / 4.0);
        assertTrue(p99Ms(new ClosedLoop(stalling(), 1, 32)) < STALL_MS / 4.0);
    }

    private static StallingTarget stalling() {
        return new StallingTarget(COMMANDS / 2, STALL_MS * 1_000_000L);
    }

    private static double p99Ms(final TimedLoadLoop loop) {
        loop.beginInterval();
        loop.complete(COMMANDS);
        return loop.latencyNs().getValueAtPercentile(99) / 1e6;
    }

    private Comparison compare(final VirtualClusterSettings a, final VirtualClusterSettings b,
            final long seed) {
        return Comparison.of(run("a", a, seed), run("b", b, seed + 1), Comparison.Options.DEFAULT);
    }

    private Path run(final String name, final VirtualClusterSettings settings, final long seed) {
        final RunFolder folder = RunFolder.create(results,
                new RunPlan(name, List.of("selftest"), Map.of(), seed, List.of()),
                new Environment(Map.of()));
        try (TrialsCsvFile.Writer writer =
                TrialsCsvFile.append(folder.path().resolve("trials.csv"))) {
            for (int fork = 0; fork < FORKS; fork++) {
                final VirtualElectionRunner elections =
                        new VirtualElectionRunner(settings.seed(seed * FORKS + fork + 1));
                for (int i = 0; i < TRIALS; i++) {
                    writer.write(trial(elections.next(), i, seed).ofFork(fork));
                }
            }
        }
        folder.finish();
        return folder.path();
    }

    private static Trial trial(final VirtualElectionResult of, final int number, final long seed) {
        return Trial.of("virtual.Election.elect", Map.of(), number, seed)
                .with(Measure.ELECTION_NS, of.electionNs()).with(Measure.DETECT_NS, of.detectNs())
                .with(Measure.STAND_NS, of.standNs()).with(Measure.VOTE_NS, of.voteNs())
                .with(Measure.ANNOUNCE_NS, of.announceNs())
                .with(Measure.ESTABLISH_NS, of.establishNs()).with(Measure.ROUNDS, of.rounds());
    }
}
