package io.quorate.sim.settings;

import io.quorate.node.AdmissionLimits;

/** Draws the limits above which members refuse requests. */
public final class RandomAdmissionLimits {
    private static final long HEADS = 152;               // what is added to a command, and more
    private static final long BYTES_MAX = 40_000;

    private RandomAdmissionLimits() {
    }

    /** Draws the limits of a run: none in most, and room for only a few commands in others. */
    public static AdmissionLimits draw(final SeededRandom random, final int longestCommand) {
        final long min = longestCommand + HEADS;
        return random.chance(0.6) ? AdmissionLimits.off()
                : new AdmissionLimits(drawLimit(random, min), drawLimit(random, min),
                        drawLimit(random, min), drawLimit(random, min), 100);
    }

    private static long drawLimit(final SeededRandom random, final long min) {
        return random.chance(0.4) ? 0 : random.logUniform(min, BYTES_MAX);
    }
}
