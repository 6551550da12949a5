package io.quorate.node.status;

import java.lang.System.Logger.Level;

/** Takes a node's log messages in parts, so that the node's thread need not format them. */
@FunctionalInterface
interface LazyLogSink {
    /** Logs the concatenation of {@code parts}, which must be immutable. */
    void log(Level level, Object... parts);

    /** Concatenates the parts of a log message. */
    static String join(final Object... parts) {
        final StringBuilder text = new StringBuilder();
        for (final Object part : parts) {
            text.append(part);
        }
        return text.toString();
    }
}
