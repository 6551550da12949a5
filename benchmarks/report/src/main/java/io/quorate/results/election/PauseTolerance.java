package io.quorate.results.election;

import java.util.stream.IntStream;

/**
 * Predicts whether a pause deposes a healthy leader. Times are milliseconds.
 *
 * <p>With every detector, the leader steps down once its newest acknowledged heartbeat is older
 * than the shortest election timeout (thesis §6.2). Commands do not renew that, so the load does
 * not matter. With leader checks, its followers may replace it sooner. They are taken to check in
 * step, as they do after an election; out of step they agree less often.
 *
 * @param nodes      members, the leader included
 * @param heartbeat  the interval of heartbeats
 * @param timeoutMin the shortest election timeout
 * @param checks     how followers check the leader
 * @param roundTrip  between members; the first answer after a pause takes that long too
 * @param isRanked   whether the first follower starts an election as soon as it suspects the leader
 */
public record PauseTolerance(int nodes, double heartbeat, double timeoutMin, LeaderChecks checks,
        double roundTrip, boolean isRanked) {
    private static final int PHASES = 100;               // of the check interval, to average over

    /** The tolerance of members that are next to each other, and wait for random times. */
    public PauseTolerance(final int nodes, final double heartbeat, final double timeoutMin,
            final LeaderChecks checks) {
        this(nodes, heartbeat, timeoutMin, checks, 0, false);
    }

    /** Returns the probability of an election after a pause that starts at a random moment. */
    public double deposed(final double pauseMs) {
        final double silenceMs = pauseMs + roundTrip;
        final double late = Math.max(0, (silenceMs + heartbeat - timeoutMin) / heartbeat);
        // A leader that wakes checks twice: before it reads the answers that have waited, and until
        // new ones come. The round trip shifts the one's phase of the heartbeat from the other's.
        final double shift = Math.abs(Math.IEEEremainder(roundTrip, heartbeat)) / heartbeat;
        final double stepsDown = Math.min(1, late + Math.min(late, shift));
        return stepsDown + (1 - stepsDown) * replaced(silenceMs);
    }

    /** Returns the probability that failed checks lead to an election. */
    private double replaced(final double pauseMs) {
        final double lateMs = pauseMs - checks.suspicionMs();
        if (!checks.isOn() || lateMs <= 0) {
            return 0;
        }
        return IntStream.range(0, PHASES)
                .mapToDouble(phase -> lateMs - checks.intervalMs() * (phase + 0.5) / PHASES)
                .filter(leftMs -> leftMs > 0).map(leftMs -> isRanked ? 1 : startsElection(leftMs))
                .sum() / PHASES;
    }

    /**
     * Returns the probability of an election if the pause ends {@code leftMs} after the suspicion
     * began. Each follower first waits for a random part of a heartbeat. Only an answered check
     * ends that wait, so a leader that wakes between two checks stays suspected until the next.
     */
    private double startsElection(final double leftMs) {
        final double sinceFailureMs = leftMs % (checks.intervalMs() + checks.timeoutMs());
        final double suspectedMs = leftMs + Math.max(0, checks.intervalMs() - sinceFailureMs);
        return 1 - Math.pow(Math.max(0, 1 - suspectedMs / heartbeat), nodes - 1);
    }

    /** Returns the square of the pause from which a leader typically steps down or is suspected. */
    double squaredLimit() {
        final double stepsDown = timeoutMin - roundTrip;
        final double suspected = checks.suspicionMs() - roundTrip;
        final double ofLeader = stepsDown * (stepsDown - heartbeat);
        return checks.isOn() ? Math.min(ofLeader, suspected * (suspected + checks.intervalMs()))
                : ofLeader;
    }
}
