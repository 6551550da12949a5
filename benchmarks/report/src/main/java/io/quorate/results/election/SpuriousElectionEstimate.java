package io.quorate.results.election;

import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.commons.statistics.distribution.GammaDistribution;

/**
 * How often a host's pauses would depose a healthy leader, with these heartbeats and timeouts.
 *
 * <p>Pauses come in bursts: another program keeps the processors busy for a while. So it is bursts
 * that are taken to be independent of each other, not pauses. Needless elections belong to one
 * burst if less than {@value #BURST_GAP_MINUTES} minutes lie between them.
 *
 * <p>{@link #atMost} holds for the number of bursts, whatever they are like, as long as the future
 * is like the sample: where no pause was long enough it is 3 in the time sampled (the rule of
 * three). Only a longer sample lowers that. It weighs each burst by its elections, so it holds for
 * the number of elections too once the sample has about twenty bursts; a burst that is worse than
 * all in the sample can't be foreseen. {@link #likely} goes beyond the longest pause that was seen:
 * it takes pauses of twice the length to be four times as rare. So it tells settings apart that a
 * short sample can't.
 *
 * @param seen   how many the pauses of the sample would have caused
 * @param hours  how long the sample is
 * @param atMost in an hour, by the sample alone: the upper end of a one-sided 95 % interval
 * @param likely in an hour, if longer pauses get rarer like that
 */
public record SpuriousElectionEstimate(double seen, double hours, double atMost, double likely) {
    /** Needless elections that are further apart than this belong to different bursts. */
    public static final int BURST_GAP_MINUTES = 10;

    /** Estimates how many needless elections the sampled pauses of a leader's host would cause. */
    public static SpuriousElectionEstimate of(final HostPauseLog sample,
            final PauseTolerance model) {
        double seen = 0;
        double squares = 0;
        double largest = 1;
        for (final double burst : bursts(sample, model)) {
            seen += burst;
            squares += burst * burst;
            largest = Math.max(largest, burst);
        }
        final double hours = sample.hours();
        return new SpuriousElectionEstimate(seen, hours, mostOf(seen, squares, largest) / hours,
                Math.max(seen, beyond(sample, model)) / hours);
    }

    /** Returns a copy with further elections of another cause, which the sample cannot show. */
    public SpuriousElectionEstimate plus(final double perHour) {
        return new SpuriousElectionEstimate(seen, hours, atMost + perHour, likely + perHour);
    }

    /** Returns, for each burst of pauses, the needless elections that it would have caused. */
    static List<Double> bursts(final HostPauseLog sample, final PauseTolerance model) {
        final List<Double> bursts = new ArrayList<>();
        long endMs = 0;                          // of the newest minute with such an election
        for (final HostPauseLog.Minute minute : sample.minutes()) {
            final double elections = minute.pauses().stream()
                    .mapToDouble(each -> each.count() * model.deposed(each.ms())).sum();
            if (elections > 0) {
                final boolean isSameBurst = !bursts.isEmpty() && minute.startMs() - endMs
                        < TimeUnit.MINUTES.toMillis(BURST_GAP_MINUTES);
                final double before = isSameBurst ? bursts.removeLast() : 0;
                bursts.add(before + elections);
                endMs = minute.endMs();
            }
        }
        return bursts;
    }

    /** Returns the upper confidence limit for a count of independent events. */
    public static double mostOf(final double count) {
        return mostOf(count, count, 1);
    }

    /**
     * Returns the upper confidence limit for a weighted sum of independent events (Fay and Feuer
     * 1997). It is exact for a plain count, and 3 if there was no event.
     */
    private static double mostOf(final double sum, final double squares, final double largest) {
        final double mean = sum + largest;
        final double variance = squares + largest * largest;
        return GammaDistribution.of(mean * mean / variance, variance / mean)
                .inverseCumulativeProbability(Interval.CONFIDENCE);
    }

    /**
     * Estimates the elections that pauses longer than those observed would cause, over the sample's
     * duration. It extrapolates from each observed pause length, and returns the highest result.
     */
    private static double beyond(final HostPauseLog sample, final PauseTolerance model) {
        final double needed = model.squaredLimit();
        final List<HostPauseLog.Pauses> longestFirst = new ArrayList<>(sample.all());
        longestFirst.sort(Comparator.comparingDouble(HostPauseLog.Pauses::ms).reversed());
        double most = 1 / needed;
        long count = 0;
        for (final HostPauseLog.Pauses pauses : longestFirst) {
            count += pauses.count();
            most = Math.max(most, count * Math.min(1, pauses.ms() * pauses.ms() / needed));
        }
        return most;
    }
}
