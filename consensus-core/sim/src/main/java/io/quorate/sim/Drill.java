package io.quorate.sim;

import io.quorate.Internal;
import io.quorate.warmup.ElectionWarmup;

/** @deprecated use {@link ElectionWarmup} */
@Deprecated
@Internal
public final class Drill {
    private Drill() {
    }

    /** Runs a warm-up with so many more elections; returns the last one's term. */
    public static long run(final int elections) {
        return ElectionWarmup.run(ElectionWarmup.ELECTIONS + elections);
    }
}
