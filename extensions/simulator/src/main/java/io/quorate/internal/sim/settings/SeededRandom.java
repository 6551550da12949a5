package io.quorate.internal.sim.settings;

import java.util.SplittableRandom;

/**
 * All chance of one part of a simulation, from one seed. It builds on {@code nextLong} alone and
 * on {@link StrictMath}, so that every JDK draws the same.
 */
public final class SeededRandom {
    private final SplittableRandom random;

    public SeededRandom(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** A separate generator for another part, so that its draws do not affect this one's. */
    public SeededRandom fork() {
        return new SeededRandom(random.nextLong());
    }

    /** Draws a seed for another generator. */
    public long seed() {
        return random.nextLong();
    }

    /** A number from 0, inclusive, to 1, exclusive. */
    double unit() {
        return (random.nextLong() >>> 11) * 0x1.0p-53;
    }

    public boolean chance(final double probability) {
        return probability > 0 && unit() < probability;
    }

    /** A number from 0, inclusive, to {@code bound}, exclusive. */
    public int below(final int bound) {
        return (int) (unit() * bound);
    }

    /** Draws a number from {@code min} to {@code max}, both included. */
    public long between(final long min, final long max) {
        return min + (long) (unit() * (max - min + 1));
    }

    /** Draws a whole number from {@code min} to {@code max}, uniform on a logarithmic scale. */
    public long logUniform(final long min, final long max) {
        return (long) factor((double) min, (double) max + 1);
    }

    /** Draws a number between {@code min} and {@code max}, uniform on a logarithmic scale. */
    public double factor(final double min, final double max) {
        return min * StrictMath.exp(unit() * StrictMath.log(max / min));
    }

    /** Draws an exponentially distributed waiting time, at most ten times {@code mean}. */
    public long exponential(final long mean) {
        return (long) (mean * Math.min(10, -StrictMath.log(1 - unit())));
    }
}
