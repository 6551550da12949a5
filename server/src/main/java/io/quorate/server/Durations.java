package io.quorate.server;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a duration in whole seconds, minutes or hours, such as 90s, 15m or 2h. */
public final class Durations {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,6})(s|m|h)");

    private Durations() {
    }

    /**
     * Reads a number of seconds, minutes or hours.
     *
     * @throws BadInputException for any other text
     */
    public static Duration parse(final String text) {
        final Matcher duration = DURATION.matcher(text);
        if (!duration.matches()) {
            throw new BadInputException("'" + text + "' is not a duration; use a value such as 90s,"
                    + " 15m or 2h");
        }
        final long number = Long.parseLong(duration.group(1));
        return switch (duration.group(2)) {
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofHours(number);
        };
    }
}
