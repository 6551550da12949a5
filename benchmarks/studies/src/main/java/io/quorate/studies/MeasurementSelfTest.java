package io.quorate.studies;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.RecordedOpenLoop;
import io.quorate.benchmarks.load.StallingTarget;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonRow;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.compare.IntervalCoverage;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import io.quorate.results.run.TrialsCsvFile;
import io.quorate.results.stats.Interval;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * Tests the instruments like code: equal things must not be told apart more often than chance
 * allows, a defect that was planted must be found and attributed, a stall must be seen, and
 * intervals must hold the truth. Where real time would be noise, time is virtual.
 */
public final class MeasurementSelfTest {
    /** What was planted in the handling of votes, in milliseconds. */
    public static final double PLANTED_MS = 5;
    /** How long the planted stall is, in milliseconds. */
    public static final int STALL_MS = 200;

    private static final double FALSE_ALARM = 0.001;
    private static final int SIMULATED_RUNS = 1000;
    private static final int FORKS = 8;
    private static final int TRIALS = 40;
    private static final int RATE = 10_000;
    private static final int COMMANDS = 10_000;
    private static final VirtualClusterSettings CALM =
            VirtualClusterSettings.of(3, 50, 100, VirtualClusterSettings.Wire.of(0.05));

    private final Path results;

    /**
     * What a control came to.
     *
     * @param what   the control
     * @param found  what was found
     * @param passes whether that is as it must be
     */
    public record Outcome(String what, String found, boolean passes) {
    }

    /** Controls whose runs are recorded in that directory. */
    public MeasurementSelfTest(final Path results) {
        this.results = results;
    }

    /**
     * Runs an A/A test: compares two identical configurations {@code comparisons} times. One
     * comparison in twenty may show a difference by chance. The test fails if significantly more do
     * (p below 0.001).
     */
    public Outcome equalThings(final int comparisons) {
        long different = 0;
        long rows = 0;
        for (int i = 0; i < comparisons; i++) {
            final Comparison comparison = compare(CALM, CALM, 2L * i);
            different += comparison.count(ComparisonVerdict.DIFFERENT) > 0 ? 1 : 0;
            rows += comparison.rows().size();
        }
        final int most = BinomialDistribution.of(comparisons, 1 - Interval.CONFIDENCE)
                .inverseCumulativeProbability(1 - FALSE_ALARM);
        return new Outcome("A/A: identical set-ups, " + comparisons + " times", different
                + " called different (" + rows + " rows); allowed: at most " + most,
                different <= most && rows >= comparisons);
    }

    /**
     * Checks that a kind of 95 % interval holds a known truth. It fails if significantly fewer than
     * 95 % of the simulated runs do (p below 0.001).
     */
    public Outcome coverage(final IntervalCoverage.Kind kind) {
        final int held = new IntervalCoverage(1).count(kind, SIMULATED_RUNS);
        final int least = BinomialDistribution.of(SIMULATED_RUNS, Interval.CONFIDENCE)
                .inverseCumulativeProbability(FALSE_ALARM);
        return new Outcome("95 % interval of " + kind.description(),
                "contains the true value in " + held + " of " + SIMULATED_RUNS
                        + " runs; required: at least " + least,
                held >= least);
    }

    /**
     * Delays the answers to vote requests, and checks that the vote phase changes more than any
     * other.
     */
    public Outcome plantedDelay() {
        final Comparison comparison = compare(CALM, new VirtualClusterSettings(CALM.nodes(), 0,
                CALM.heartbeatNs(), CALM.timeoutNsMin(), CALM.timeoutNsMax(),
                CALM.wire().holdingVotes(PLANTED_MS), false, CALM.seed()), 1000);
        final List<ComparisonRow> phases = comparison.rows().stream()
                .filter(row -> row.metric().quantiles().size() == 1).toList();
        final ComparisonRow most = phases.stream().max(Comparator.comparingDouble(row -> Math.abs(
                row.b().figure().estimate() - row.a().figure().estimate()))).orElseThrow();
        final double foundMs =
                (most.b().figure().estimate() - most.a().figure().estimate()) / 1e6;
        return new Outcome("injected: a delay of " + PLANTED_MS + " ms in vote handling",
                String.format(Locale.ROOT, "%.2f ms in phase %s, %s", foundMs, most.metric().name(),
                        most.verdict()),
                most.metric().name().equals(Measure.VOTE_NS.title())
                        && most.verdict() == ComparisonVerdict.DIFFERENT
                        && Math.abs(foundMs - PLANTED_MS) < 0.1 * PLANTED_MS);
    }

    /** Checks that a planted stall shows in the open loop's p99, and not in the closed loop's. */
    public Outcome plantedStall() {
        final long stallNs = STALL_MS * 1_000_000L;
        final RecordedOpenLoop open = new RecordedOpenLoop(
                new StallingTarget(COMMANDS / 2, stallNs), RATE, COMMANDS, 32);
        open.beginInterval();
        open.complete(COMMANDS);
        final ClosedLoop closed = new ClosedLoop(new StallingTarget(COMMANDS / 2, stallNs), 1, 32);
        closed.beginInterval();
        closed.complete(COMMANDS);
        final double openMs = open.latencyNs().getValueAtPercentile(99) / 1e6;
        final double closedMs = closed.latencyNs().getValueAtPercentile(99) / 1e6;
        return new Outcome("injected: a stall of " + STALL_MS + " ms", String.format(Locale.ROOT,
                "p99 %.1f ms in the open loop, %.4f ms in the closed one", openMs, closedMs),
                openMs > STALL_MS / 4.0 && closedMs < STALL_MS / 4.0);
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
