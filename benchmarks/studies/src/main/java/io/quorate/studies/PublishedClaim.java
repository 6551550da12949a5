package io.quorate.studies;

/**
 * One thing that a paper says, and whether it is so here.
 *
 * @param what      the figure, in words
 * @param published what was published
 * @param ours      what was found in virtual time
 * @param low       the least that agrees
 * @param high      the most that agrees
 */
public record PublishedClaim(String what, double published, double ours, double low, double high) {
    /** A claim that holds if our figure is within a relative tolerance: 0.2 is 20 % either way. */
    public static PublishedClaim near(final String what, final double published, final double ours,
            final double tolerance) {
        return new PublishedClaim(what, published, ours, published * (1 - tolerance),
                published * (1 + tolerance));
    }

    /** A claim that holds if our figure is within a margin of the published one. */
    public static PublishedClaim within(final String what, final double published,
            final double ours, final double margin) {
        return new PublishedClaim(what, published, ours, published - margin, published + margin);
    }

    /** Returns whether our figure is within the range accepted for the published one. */
    public boolean holds() {
        return low <= ours && ours <= high;
    }
}
