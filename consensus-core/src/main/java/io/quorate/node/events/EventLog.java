package io.quorate.node.events;

import java.lang.System.Logger.Level;

/** Takes a node's log messages in parts, so that the node's thread need not format them. */
@FunctionalInterface
interface EventLog {
    /** Logs the text that these immutable parts make together. */
    void log(Level level, Object... parts);

    /** Puts parts together. */
    static String join(final Object... parts) {
        final StringBuilder text = new StringBuilder();
        for (final Object part : parts) {
            text.append(part);
        }
        return text.toString();
    }
}
