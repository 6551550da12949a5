package io.quorate.results.stats;

import java.util.Arrays;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A positive figure as several forks (JVMs) measured it: their geometric mean, and how far the
 * truth may lie from it. The interval is Student's t on the logarithms, for times and rates differ
 * by factors. What varies from fork to fork is all that it needs to know: what varies within one is
 * in that as well. Every two-sided interval that the suite prints comes from here.
 *
 * @param log      the mean of the logarithms
 * @param variance of that mean
 * @param freedom  degrees of freedom of the variance; 0 for a single fork, which has none
 */
public record ForkEstimate(double log, double variance, double freedom) {
    private static final int PAIRS_MIN = 4;
    private static final double TAIL = (1 - Interval.CONFIDENCE) / 2;

    /** Estimates a figure from the measurements of one or more forks. */
    public static ForkEstimate of(final double... forks) {
        return ofLogs(Arrays.stream(forks).map(Math::log).toArray());
    }

    private static ForkEstimate ofLogs(final double... logs) {
        final double mean = Arrays.stream(logs).average().orElse(Double.NaN);
        if (logs.length < 2) {
            return new ForkEstimate(mean, Double.NaN, 0);
        }
        return new ForkEstimate(mean, Variance.of(logs).getAsDouble() / logs.length,
                logs.length - 1);
    }

    /**
     * Estimates the ratio of two sides whose forks ran alternately. It divides the forks pair by
     * pair, which cancels the machine's drift. With fewer than {@link #PAIRS_MIN} pairs, or with
     * more forks on one side, it treats the sides as independent samples. Either way the estimate
     * is the quotient of the two sides' own estimates.
     */
    public static ForkEstimate ofTurns(final double[] numerators, final double... denominators) {
        final int pairs = numerators.length;
        if (pairs < PAIRS_MIN || pairs != denominators.length) {
            return of(numerators).over(of(denominators));
        }
        final double[] logs = new double[pairs];
        for (int i = 0; i < pairs; i++) {
            logs[i] = Math.log(numerators[i] / denominators[i]);
        }
        return ofLogs(logs);
    }

    /** This figure divided by an independent one (Welch's approximation). */
    public ForkEstimate over(final ForkEstimate other) {
        return new ForkEstimate(log - other.log, variance + other.variance, freedom(
                variance, freedom, other.variance, other.freedom));
    }

    private static double freedom(final double a, final double freedomOfA, final double b,
            final double freedomOfB) {
        if (freedomOfA == 0 || freedomOfB == 0) {
            return 0;
        }
        return a + b > 0 ? (a + b) * (a + b) / (a * a / freedomOfA + b * b / freedomOfB)
                : freedomOfA + freedomOfB;
    }

    /** Returns the figure with its 95 % interval, which is unbounded for a single fork. */
    public Interval interval() {
        if (freedom == 0) {
            return Interval.unbounded(Math.exp(log));
        }
        final double reach = TDistribution.of(freedom).inverseSurvivalProbability(TAIL)
                * Math.sqrt(variance);
        return new Interval(Math.exp(log), Math.exp(log - reach), Math.exp(log + reach));
    }

    /**
     * Returns the p-value: the probability of a figure at least this far from 1 if the true value
     * were 1.
     */
    public double chance() {
        if (freedom == 0 || Double.isNaN(log)) {
            return 1;
        }
        if (variance == 0) {
            return log == 0 ? 1 : 0;
        }
        return 2 * TDistribution.of(freedom)
                .survivalProbability(Math.abs(log) / Math.sqrt(variance));
    }
}
