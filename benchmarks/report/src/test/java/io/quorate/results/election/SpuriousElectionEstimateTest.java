package io.quorate.results.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpuriousElectionEstimateTest {
    private static final long MINUTE_MS = 60_000;
    private static final int SAMPLES = 400;
    private static final int LONG = 2000;            // days, to see what is true

    private static PauseTolerance timeouts(final double min) {
        return new PauseTolerance(3, min / 10, min, 0);
    }

    private static Histogram minute(final int number, final double... pausesMs) {
        final Histogram minute = new Histogram(TimeUnit.HOURS.toNanos(1), 2);
        for (final double ms : pausesMs) {
            minute.recordValue(Math.round(1e6 * ms));
        }
        minute.setStartTimeStamp(number * MINUTE_MS);
        minute.setEndTimeStamp((number + 1) * MINUTE_MS);
        return minute;
    }

    private static HostPauseLog hour(final double... pausesMs) {
        final List<Histogram> minutes = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            minutes.add(i < pausesMs.length ? minute(i, pausesMs[i]) : minute(i));
        }
        return HostPauseLog.of(minutes);
    }

    @ParameterizedTest
    @CsvSource({"0, 2.996", "1, 4.744", "2, 6.296", "10, 16.962"})
    void theBoundOfACountIsThatOfPoisson(final int count, final double most) {
        assertEquals(most, SpuriousElectionEstimate.mostOf(count), 0.001);
    }

    @Test
    void whereNoPauseWasLongEnoughThreeInTheTimeSampledArePossible() {
        final SpuriousElectionEstimate none = SpuriousElectionEstimate.of(hour(5, 7, 20),
                timeouts(100));
        assertEquals(0, none.seen());
        assertEquals(2.996, none.atMost(), 0.001);
    }

    @Test
    void aPauseLongerThanEveryTimeoutIsAnElection() {
        final SpuriousElectionEstimate one = SpuriousElectionEstimate.of(hour(5, 300),
                timeouts(100));
        assertEquals(1, one.seen(), 1e-9);
        assertEquals(4.744, one.atMost(), 0.001);
    }

    @Test
    void electionsOfOneBurstProveLessThanAsManyFarApart() {
        final double[] pausesMs = new double[60];
        Arrays.fill(pausesMs, 0, 4, 300);
        final SpuriousElectionEstimate together = SpuriousElectionEstimate.of(hour(pausesMs),
                timeouts(100));
        Arrays.fill(pausesMs, 0);
        for (int i = 0; i < 4; i++) {
            pausesMs[15 * i] = 300;
        }
        final SpuriousElectionEstimate apart = SpuriousElectionEstimate.of(hour(pausesMs),
                timeouts(100));
        assertEquals(apart.seen(), together.seen());
        assertEquals(SpuriousElectionEstimate.mostOf(4), apart.atMost(), 0.001);
        assertTrue(together.atMost() > 1.5 * apart.atMost(), together + " " + apart);
    }

    /**
     * Another program keeps the host busy now and then: what the bound says of a day with so many
     * such bursts on average, and pauses at random times within each.
     */
    @ParameterizedTest
    @CsvSource({
        // bursts a day, minutes that one lasts on average, long pauses a minute in it
        "0.3, 15, 2", "1, 3, 0.3", "1, 15, 2", "3, 3, 2", "3, 15, 0.3", "10, 15, 2", "20, 3, 2",
        "20, 15, 0.3", "20, 15, 2", "40, 3, 0.3", "40, 15, 2"})
    void theBoundHoldsForBurstsAndForTheirElectionsOnceThereAreTwenty(
            final double bursts, final double minutes, final double pauses) {
        final Random random = new Random(7);
        final PauseTolerance model = timeouts(100);
        final double trueBursts =
                SpuriousElectionEstimate.bursts(days(LONG, random, bursts, minutes,
                        pauses), model).size() / (double) LONG;
        final double trueElections = bursts * minutes * pauses;
        int heldForBursts = 0;
        int heldForElections = 0;
        for (int i = 0; i < SAMPLES; i++) {
            final double atMost = 24 * SpuriousElectionEstimate.of(
                    days(1, random, bursts, minutes, pauses), model).atMost();
            heldForBursts += atMost >= trueBursts ? 1 : 0;
            heldForElections += atMost >= trueElections ? 1 : 0;
        }
        final int least = BinomialDistribution.of(SAMPLES, 0.95)
                .inverseCumulativeProbability(0.001);
        assertTrue(heldForBursts >= least, heldForBursts + " of " + SAMPLES + " for bursts");
        assertTrue(bursts < 20 || heldForElections >= least,
                heldForElections + " of " + SAMPLES + " for elections");
    }

    private static HostPauseLog days(final int days, final Random random, final double bursts,
            final double minutes, final double pauses) {
        final int length = days * 24 * 60;
        final SortedMap<Integer, Long> counts = new TreeMap<>();      // of the minutes with pauses
        final double gap = 24 * 60 / bursts;
        for (double start = after(random, gap) - 10 * minutes; start < length;
                start += after(random, gap)) {
            final double end = start + after(random, minutes);
            for (double at = start + after(random, 1 / pauses); at < end;
                    at += after(random, 1 / pauses)) {
                if (at >= 0 && at < length) {
                    counts.merge((int) at, 1L, Long::sum);
                }
            }
        }
        final List<HostPauseLog.Minute> sample = new ArrayList<>();
        int calmSince = 0;
        for (final Map.Entry<Integer, Long> one : counts.entrySet()) {
            final int minute = one.getKey();
            sample.add(minutes(calmSince, minute, List.of()));
            sample.add(minutes(minute, minute + 1,
                    List.of(new HostPauseLog.Pauses(300, one.getValue()))));
            calmSince = minute + 1;
        }
        sample.add(minutes(calmSince, length, List.of()));
        return HostPauseLog.ofMinutes(sample);
    }

    private static HostPauseLog.Minute minutes(final int from, final int to,
            final List<HostPauseLog.Pauses> pauses) {
        return new HostPauseLog.Minute(from * MINUTE_MS, to * MINUTE_MS, pauses);
    }

    private static double after(final Random random, final double mean) {
        return -mean * Math.log(1 - random.nextDouble());
    }

    @Test
    void longerTimeoutsAreLikelyToBeCalmerEvenWhereNothingWasSeen() {
        final HostPauseLog sample = hour(2, 3, 2, 5, 4, 8, 2, 3, 12, 2);
        double before = Double.MAX_VALUE;
        for (final double timeout : new double[] {20, 50, 100, 500, 2000}) {
            final double likely = SpuriousElectionEstimate.of(sample, timeouts(timeout)).likely();
            assertTrue(likely < before, timeout + ": " + likely);
            before = likely;
        }
    }

    /** Pauses of random length at random times: what is truly expected is known. */
    @Test
    void theBoundIsAboveTheTruthInNineteenOfTwentySamples() {
        final Random random = new Random(5);
        final PauseTolerance model = timeouts(50);
        double truth = 0;
        for (int i = 0; i < 100_000; i++) {
            truth += 0.2 * 60 * model.deposed(length(random)) / 100_000;
        }
        int held = 0;
        for (int i = 0; i < 400; i++) {
            final List<Histogram> minutes = new ArrayList<>();
            for (int m = 0; m < 60; m++) {
                minutes.add(random.nextDouble() < 0.2 ? minute(m, length(random)) : minute(m));
            }
            held += SpuriousElectionEstimate.of(HostPauseLog.of(minutes), model).atMost() >= truth
                    ? 1 : 0;
        }
        assertTrue(held >= 0.95 * 400, held + " of 400");
    }

    private static double length(final Random random) {
        return 20 * Math.exp(0.8 * random.nextGaussian());
    }

    @Test
    void aSampleGrowsAndIsNamedByWhatItHolds(@TempDir final Path folder) {
        final Path hlog = folder.resolve("pauses.hlog");
        assertEquals(0, HostPauseLog.read(hlog).hours());
        HostPauseLog.append(hlog, minute(0, 5));
        final String first = HostPauseLog.read(hlog).id();
        assertEquals(first, HostPauseLog.read(hlog).id());
        HostPauseLog.append(hlog, minute(1, 7, 9));
        final HostPauseLog both = HostPauseLog.read(hlog);
        assertEquals(2.0 / 60, both.hours(), 1e-9);
        assertEquals(3, both.count());
        assertEquals(9, both.longestMs(), 0.1);
        assertTrue(!first.equals(both.id()));
    }
}
