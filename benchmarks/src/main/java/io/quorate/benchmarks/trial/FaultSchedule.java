package io.quorate.benchmarks.trial;

import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.node.NodeConfig;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws the wait before a fault, so that the fault strikes at a random point of every period that
 * decides how long it lasts. Heartbeats and checks start with the election of the trial before;
 * after a fixed wait, all trials would measure the same case.
 *
 * <p>The wait is the sum of one random part of each period. Such a sum falls evenly into each of
 * the periods, whatever the others add.
 */
public final class FaultSchedule {
    private final List<Long> periodsNs;
    private final long leadInNs;
    private final boolean hasChecks;

    private FaultSchedule(final List<Long> periodsNs, final long leadInNs,
            final boolean hasChecks) {
        this.hasChecks = hasChecks;
        this.periodsNs = periodsNs;
        this.leadInNs = leadInNs;
    }

    /** The schedule for members that watch their leader by its heartbeats alone. */
    public static FaultSchedule of(final long heartbeatNs) {
        return new FaultSchedule(List.of(heartbeatNs), 0, false);
    }

    /** The schedule for members with these settings. */
    public static FaultSchedule of(final NodeConfig.Timing timing, final long roundTripNs) {
        return of(timing.heartbeatNs(), timing.detection().detector(), roundTripNs);
    }

    /**
     * The schedule for members with that detector. Checks repeat after their interval plus a round
     * trip. The detector {@code rtt} needs several checks to learn the round trip, so its faults
     * wait for them.
     */
    public static FaultSchedule of(final long heartbeatNs, final DetectorSettings detector,
            final long roundTripNs) {
        final boolean isMeasuring = detector.kinds().contains(DetectorKind.RTT);
        final long checksNs = detector.checkIntervalNs() + roundTripNs;
        return isMeasuring || detector.kinds().contains(DetectorKind.LEADER_CHECK)
                ? new FaultSchedule(List.of(heartbeatNs, checksNs),
                        isMeasuring ? checksToSettle(heartbeatNs, roundTripNs) * checksNs : 0, true)
                : of(heartbeatNs);
    }

    /**
     * Returns after how many checks {@code rtt} is within 1 % of its final timeout. Its first
     * margin is two round trips, and each further check takes a quarter off.
     */
    private static int checksToSettle(final long heartbeatNs, final long roundTripNs) {
        int checks = 1;
        for (long ns = 2 * roundTripNs; 100 * ns > heartbeatNs + roundTripNs; ns = ns * 3 / 4) {
            checks++;
        }
        return checks;
    }

    /** Returns a copy that also covers another period, such as that of a client's requests. */
    public FaultSchedule and(final long periodNs) {
        return new FaultSchedule(Stream.concat(periodsNs.stream(), Stream.of(periodNs)).toList(),
                leadInNs, hasChecks);
    }

    /**
     * Whether each trial must begin with a transfer of leadership. Followers start their checks
     * when they first hear a leader. Without a new term, the member that the trial before restarted
     * would check later than the others, by however long its return took.
     */
    public boolean needsNewTerm() {
        return hasChecks;
    }

    /** Draws how many nanoseconds the next fault waits, once the cluster is stable. */
    public long drawWaitNs(final SplittableRandom random) {
        long waitNs = leadInNs;
        for (final long periodNs : periodsNs) {
            waitNs += random.nextLong(periodNs);
        }
        return waitNs;
    }
}
