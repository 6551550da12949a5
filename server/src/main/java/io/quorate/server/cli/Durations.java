package io.quorate.server.cli;

import io.quorate.internal.node.config.Units;
import java.time.Duration;

/** Reads the value of an option as a duration, which is written as in a settings file. */
public final class Durations {
    private Durations() {
    }

    /**
     * Reads a duration such as 500ms, 90s, 15m or 2h.
     *
     * @throws BadInputException for any other text
     */
    public static Duration parse(final String text) {
        try {
            return Duration.ofNanos(Units.parseDuration(text));
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("'" + text + "' is not a duration, as it " + e.getMessage(),
                    e);
        }
    }
}
