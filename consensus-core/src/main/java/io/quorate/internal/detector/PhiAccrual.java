package io.quorate.internal.detector;

/**
 * Suspects a peer whose silence has become too unlikely (Hayashibara et al., 2004). Intervals
 * between heartbeats are taken to be normally distributed; phi is -log10 of the probability that
 * the next heartbeat is still to come.
 * <pre>
 *   suspicion  =  last message + mean + pause + z(threshold) x deviation
 * </pre>
 * {@code z} is computed once. Entries can arrive far more often than heartbeats, so an interval is
 * measured only after half a heartbeat interval. The mean is never taken to be below the agreed
 * interval, nor the deviation below a quarter of it: a burst of messages does not shorten the
 * timeout.
 */
public final class PhiAccrual extends DetectorBase {
    private static final int PAUSES = 128;               // a power of two

    private final long heartbeatNs;
    private final long pauseNs;
    private final double deviations;
    private final double[] pauses = new double[PAUSES];
    private long measured;
    private long measuredFromNs;
    private double sum;
    private double squares;
    private long deadlineNs;

    /**
     * Creates the detector.
     *
     * @param heartbeatNs the longest interval between two messages of the peer; more than 0
     * @param pauseNs     silence tolerated beyond the measured intervals; 0 or more
     * @param threshold   phi, from 1 to 16: with 8, one false suspicion in 10^8 heartbeats if the
     *                    intervals were normally distributed
     * @param nowNs       when watching starts
     */
    public PhiAccrual(final long heartbeatNs, final long pauseNs, final double threshold,
            final long nowNs) {
        this.heartbeatNs = heartbeatNs;
        this.pauseNs = pauseNs;
        deviations = NormalDistribution.deviationsOf(threshold);
        reset(nowNs);
    }

    @Override
    void reset(final long nowNs) {
        measured = 0;
        sum = 0;
        squares = 0;
        measuredFromNs = nowNs;
        updateDeadline(nowNs);
    }

    @Override
    void messageReceived(final long nowNs) {
        final long pause = nowNs - measuredFromNs;
        if (pause >= heartbeatNs / 2) {
            measure((double) pause);
            measuredFromNs = nowNs;
        }
        updateDeadline(nowNs);
    }

    private void measure(final double pause) {
        final int slot = (int) (measured++ & PAUSES - 1);
        final double forgotten = measured > PAUSES ? pauses[slot] : 0;
        pauses[slot] = pause;
        sum += pause - forgotten;
        squares += pause * pause - forgotten * forgotten;
    }

    private void updateDeadline(final long nowNs) {
        final double count = Math.max(1, Math.min(measured, PAUSES));
        final double mean = sum / count;
        final double variance = squares / count - mean * mean;
        final double deviation = Math.sqrt(Math.max(0, variance));
        deadlineNs = nowNs + pauseNs + (long) (Math.max((double) heartbeatNs, mean)
                + deviations * Math.max(heartbeatNs / 4.0, deviation));
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    /** Converts between probabilities and standard deviations, for the phi detector. */
    static final class NormalDistribution {
        private static final int TERMS = 200;
        private static final double FAR = 12;
        private static final double EXACT_ENOUGH = 1e-9;

        private NormalDistribution() {
        }

        /**
         * The z-score that a normal variable exceeds with probability 10^-phi; {@code phi} is 1 to
         * 16.
         */
        static double deviationsOf(final double phi) {
            double low = 1;
            double high = FAR;
            while (high - low > EXACT_ENOUGH) {
                final double middle = (low + high) / 2;
                if (phi(middle) < phi) {
                    low = middle;
                } else {
                    high = middle;
                }
            }
            return high;
        }

        /** Converts a z-score of 1 or more to phi: -log10 of the probability of exceeding it. */
        static double phi(final double deviations) {
            double fraction = deviations;
            for (int term = TERMS; term > 0; term--) {
                fraction = deviations + term / fraction;
            }
            final double density = StrictMath.exp(-deviations * deviations / 2)
                    / StrictMath.sqrt(2 * StrictMath.PI);
            return -StrictMath.log10(density / fraction);
        }
    }
}
