package io.quorate.internal.node.status;

import java.lang.System.Logger.Level;

/**
 * Takes a member's log messages, and never blocks. A message continues the member's name, as in
 * "has taken a snapshot". It may come in parts, so that the member's thread need not format it.
 */
@FunctionalInterface
public interface NodeLog {
    /** The name of the members' {@link System.Logger}. */
    String NAME = "io.quorate.node";
    /** The name of the logger for security, whose lines can be kept while the others are not. */
    String SECURITY_NAME = "io.quorate.security";
    /** Drops all messages. */
    NodeLog NONE = (_, _) -> {};

    /** Logs the concatenation of {@code parts}, which must be immutable. */
    void log(Level level, Object... parts);

    /** Reports something that needs no action. */
    default void info(final Object... parts) {
        log(Level.INFO, parts);
    }

    /** Reports something that an operator should look at. */
    default void warn(final Object... parts) {
        log(Level.WARNING, parts);
    }

    /** Concatenates the parts of a message. */
    static String join(final Object... parts) {
        final StringBuilder text = new StringBuilder();
        for (final Object part : parts) {
            text.append(part);
        }
        return text.toString();
    }
}
