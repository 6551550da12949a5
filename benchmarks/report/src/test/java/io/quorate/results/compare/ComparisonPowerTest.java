package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Series;
import io.quorate.results.stats.SingleValueObservations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How often a comparison is right, on runs whose truth is known: what
 * docs/reference/parameters-and-run-files.md#what-may-be-concluded says of it. Every draw is
 * seeded. The spread is that of forks of one build, as a share.
 */
@Tag("long")
class ComparisonPowerTest {
    private static final int EXPERIMENTS = 400;
    private static final int TABLES = 2000;          // of equal things
    private static final int ITERATIONS = 5;

    private final Random random = new Random(11);

    /** A and B, in turns: what the machine does in a round is the same for both. */
    private ComparisonRow.Unjudged compared(final int forks, final double spread,
            final double drift, final double ratio) {
        final List<double[]> a = new ArrayList<>();
        final List<double[]> b = new ArrayList<>();
        for (int fork = 0; fork < forks; fork++) {
            final double machine = Math.exp(drift * random.nextGaussian());
            a.add(fork(machine, spread));
            b.add(fork(machine * ratio, spread));
        }
        return ComparisonRow.of(new TreeMap<>(), series(a), series(b), 0.5, drift > 0);
    }

    private double[] fork(final double centre, final double spread) {
        final double own = centre * Math.exp(spread * random.nextGaussian());
        final double[] iterations = new double[ITERATIONS];
        for (int i = 0; i < ITERATIONS; i++) {
            iterations[i] = own * Math.exp(0.005 * random.nextGaussian());
        }
        return iterations;
    }

    private static Series series(final List<double[]> forks) {
        return new Series("a.Benchmark.method", new TreeMap<>(Map.of()),
                BenchmarkMetric.throughput(), new SingleValueObservations(forks));
    }

    private static boolean isAnyDifferent(final List<ComparisonRow.Unjudged> rows) {
        return Comparison.judge(rows, Comparison.Options.DEFAULT).stream()
                .anyMatch(row -> row.verdict() == ComparisonVerdict.DIFFERENT);
    }

    @ParameterizedTest
    @CsvSource({
        // difference, spread of forks, forks that find it nine times in ten
        "0.05, 0.02,  7", "0.05, 0.03, 10", "0.05, 0.04, 17",
        "0.10, 0.02,  4", "0.10, 0.03,  5", "0.10, 0.04,  6"})
    void soManyForksFindADifferenceNineTimesInTen(
            final double difference, final double spread, final int forks) {
        for (final double drift : new double[] {0, 0.05}) {
            int found = 0;
            for (int i = 0; i < EXPERIMENTS; i++) {
                found += isAnyDifferent(List.of(compared(forks, spread, drift, 1 + difference)))
                        ? 1 : 0;
            }
            assertTrue(found >= 0.87 * EXPERIMENTS,
                    found + " of " + EXPERIMENTS + " with a drift of " + drift);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 0", "3, 1, 0", "5, 1, 0", "5, 1, 0.05", "10, 1, 0", "10, 1, 0.05",
        "4, 12, 0", "10, 12, 0", "10, 12, 0.05"})
    void ofTablesOfEqualThingsOneInTwentyCallsARowDifferentOnAverage(
            final int forks, final int rows, final double drift) {
        int different = 0;
        for (int i = 0; i < TABLES; i++) {
            final List<ComparisonRow.Unjudged> table = new ArrayList<>();
            for (int row = 0; row < rows; row++) {
                table.add(compared(forks, 0.05, drift, 1));
            }
            different += isAnyDifferent(table) ? 1 : 0;
        }
        assertTrue(different <= BinomialDistribution.of(TABLES, 0.05)
                .inverseCumulativeProbability(0.999), different + " of " + TABLES);
    }

    @ParameterizedTest
    @CsvSource({
        // difference, spread of forks, headlines, forks that find it nine times in ten
        "0.05, 0.08, 1, 60", "0.05, 0.12, 1, 135", "0.10, 0.08, 1, 17", "0.10, 0.12, 1, 36",
        "0.05, 0.08, 4, 85", "0.05, 0.12, 4, 185", "0.10, 0.08, 4, 23", "0.10, 0.12, 4, 49"})
    void onANoisyHostSoManyForksFindTheOneHeadlineThatDiffers(final double difference,
            final double spread, final int headlines, final int forks) {
        int found = 0;
        for (int i = 0; i < EXPERIMENTS; i++) {
            final List<ComparisonRow.Unjudged> table = new ArrayList<>();
            for (int row = 0; row < headlines; row++) {
                table.add(compared(forks, spread, 0, row == 0 ? 1 + difference : 1));
            }
            found += Comparison.judge(table, Comparison.Options.DEFAULT).get(0)
                    .verdict() == ComparisonVerdict.DIFFERENT ? 1 : 0;
        }
        assertTrue(found >= 0.87 * EXPERIMENTS, found + " of " + EXPERIMENTS);
    }

    @ParameterizedTest
    @CsvSource({"2, 0.10, 0.15", "5, 0, 0.07"})
    void fewForksOfJvmsThatRunAtTwoSpeedsCallEqualThingsDifferent(final int forks,
            final double least, final double most) {
        int different = 0;
        for (int i = 0; i < TABLES; i++) {
            different += isAnyDifferent(List.of(ComparisonRow.of(new TreeMap<>(), twoSpeeds(forks),
                    twoSpeeds(forks), 0.5, false))) ? 1 : 0;
        }
        assertTrue(different >= least * TABLES && different <= most * TABLES,
                different + " of " + TABLES);
    }

    /** The level is 5 %, so a count of seeded tables may exceed it by what chance allows. */
    @ParameterizedTest
    @CsvSource({"5, 20", "10, 3"})
    void aConfigurationIsCalledDifferentFromItselfInAtMostFivePercent(final int forks,
            final int trials) {
        final long different = failoverVerdicts(forks, trials, 1)
                .filter(row -> row.verdict() == ComparisonVerdict.DIFFERENT).count();
        assertTrue(different <= BinomialDistribution.of(TABLES, 0.05)
                .inverseCumulativeProbability(0.999), different + " of " + TABLES);
    }

    @ParameterizedTest
    @CsvSource({"5, 20", "10, 10"})
    void aHundredTrialsFindASlowdownOfTwentyPercentNineTimesInTen(final int forks,
            final int trials) {
        final long found = failoverVerdicts(forks, trials, 1.2)
                .filter(row -> row.verdict() == ComparisonVerdict.DIFFERENT && !row.isBetter())
                .count();
        assertTrue(found >= 0.9 * TABLES, found + " of " + TABLES);
    }

    /** Compares the median failovers of interleaved forks many times; B takes ratio as long. */
    private Stream<ComparisonRow> failoverVerdicts(final int forks, final int trials,
            final double ratio) {
        return Stream.generate(() -> Comparison.judge(List.of(ComparisonRow.of(new TreeMap<>(),
                failovers(forks, trials, 1), failovers(forks, trials, ratio), 0.5, true)),
                Comparison.Options.DEFAULT).get(0)).limit(TABLES);
    }

    /** A failover ends with the earlier of two timeouts of 150 to 300 ms. */
    @SuppressWarnings("DistinctVarargsChecker")  // each call draws anew
    private Series failovers(final int forks, final int trials, final double ratio) {
        return new Series("a.Benchmark.method", new TreeMap<>(),
                BenchmarkMetric.headline("failover"),
                new SingleValueObservations(Stream.generate(() -> DoubleStream.generate(
                        () -> ratio * 150
                                * (1 + Math.min(random.nextDouble(), random.nextDouble())))
                        .limit(trials).toArray()).limit(forks).toList()));
    }

    private Series twoSpeeds(final int forks) {
        return series(Stream.generate(() -> fork(random.nextBoolean() ? 1 : 1.3, 0.01))
                .limit(forks).toList());
    }
}
