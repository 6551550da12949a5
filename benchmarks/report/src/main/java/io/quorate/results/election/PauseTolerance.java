package io.quorate.results.election;

/**
 * Predicts whether a pause deposes a healthy leader. Times are milliseconds.
 *
 * <p>The leader steps down once its newest acknowledged heartbeat is older than the shortest
 * election timeout (thesis §6.2). Commands do not renew that, so the load does not matter.
 *
 * @param nodes      members, the leader included
 * @param heartbeat  the interval of heartbeats
 * @param timeoutMin the shortest election timeout
 * @param roundTrip  between members; the first answer after a pause takes that long too
 */
public record PauseTolerance(int nodes, double heartbeat, double timeoutMin, double roundTrip) {
    /** Returns the probability of an election after a pause that starts at a random moment. */
    public double deposed(final double pauseMs) {
        final double silenceMs = pauseMs + roundTrip;
        final double late = Math.max(0, (silenceMs + heartbeat - timeoutMin) / heartbeat);
        // A leader that wakes checks twice: before it reads the answers that have waited, and until
        // new ones come. The round trip shifts the one's phase of the heartbeat from the other's.
        final double shift = Math.abs(Math.IEEEremainder(roundTrip, heartbeat)) / heartbeat;
        return Math.min(1, late + Math.min(late, shift));
    }

    /** Returns the square of the pause from which a leader typically steps down or is suspected. */
    double squaredLimit() {
        final double stepsDown = timeoutMin - roundTrip;
        return stepsDown * (stepsDown - heartbeat);
    }
}
