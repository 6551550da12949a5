package io.quorate.detector;

/** Converts between probabilities and standard deviations, for the phi detector. */
final class NormalDistribution {
    private static final int TERMS = 200;
    private static final double FAR = 12;
    private static final double EXACT_ENOUGH = 1e-9;

    private NormalDistribution() {
    }

    /**
     * The z-score that a normal variable exceeds with probability 10^-phi; {@code phi} is 1 to 16.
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
