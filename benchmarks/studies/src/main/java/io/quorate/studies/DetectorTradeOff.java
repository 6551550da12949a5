package io.quorate.studies;

import io.quorate.benchmarks.detect.ComparedDetector;
import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.benchmarks.detect.LeaderDetectorSimulation;
import io.quorate.benchmarks.detect.SeededDisturbances;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Measures how soon a detector suspects a dead leader, and how often a live one. Improving one
 * worsens the other, so both are measured under the same disturbances.
 */
public final class DetectorTradeOff {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long HOUR_NS = 3600 * SECOND_NS;
    private static final long WARM_NS = 60 * SECOND_NS;

    private final ComparedDetector contender;
    private final double[] detectMs;               // from each death to suspicion, sorted
    private final double falsePerHour;

    private DetectorTradeOff(final ComparedDetector contender, final double[] detectMs,
            final double falsePerHour) {
        this.contender = contender;
        this.detectMs = detectMs;
        this.falsePerHour = falsePerHour;
    }

    /**
     * Measures a detector's false suspicions and detection times, in virtual time.
     *
     * @param hours  for how many hours a live leader is watched
     * @param deaths how many leaders die, each at a random moment of its second minute
     * @param seed   the random seed; all detectors see the same heartbeats
     */
    public static DetectorTradeOff measure(final ComparedDetector contender,
            final DisturbanceKind weather, final int hours, final int deaths, final long seed) {
        final LeaderDetectorSimulation living =
                new LeaderDetectorSimulation(contender.detector(seed),
                        new SeededDisturbances(weather, seed), ComparedDetector.HEARTBEAT_NS, seed);
        living.pass(hours * HOUR_NS);
        final double[] detectMs = new double[deaths];
        for (int i = 0; i < deaths; i++) {
            detectMs[i] = detectMs(contender, weather, seed + 1 + i);
        }
        Arrays.sort(detectMs);
        return new DetectorTradeOff(contender, detectMs, living.suspicions() / (double) hours);
    }

    private static double detectMs(final ComparedDetector contender, final DisturbanceKind weather,
            final long seed) {
        final LeaderDetectorSimulation dying =
                new LeaderDetectorSimulation(contender.detector(seed),
                        new SeededDisturbances(weather, seed), ComparedDetector.HEARTBEAT_NS, seed);
        final double phase = new SplittableRandom(~seed).nextDouble();
        final long diesNs = WARM_NS + (long) (phase * WARM_NS);
        dying.dies(diesNs);
        dying.pass(diesNs);
        return (dying.suspectedNs(diesNs + HOUR_NS) - diesNs) / 1e6;
    }

    /** The detector that was measured. */
    public ComparedDetector contender() {
        return contender;
    }

    /** False suspicions of a live leader in an hour. */
    public double falsePerHour() {
        return falsePerHour;
    }

    /**
     * Returns the sorted times from each leader's death to its suspicion, in milliseconds; 0 if it
     * was already suspected.
     */
    double[] detectMs() {
        return detectMs.clone();
    }

    /** Returns a quantile of the detection times in milliseconds; {@code part} is from 0 to 1. */
    public double detectMs(final double part) {
        return detectMs[(int) Math.min(detectMs.length - 1L, Math.round(part * detectMs.length))];
    }
}
