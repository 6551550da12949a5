package io.quorate.node.engine;

import java.lang.System.Logger.Level;
import java.util.function.BiConsumer;

/**
 * Passes what parts of the duty cycle have to report to the node's logger. A text continues the
 * member's name, as in "has given up a snapshot". Without a logger, as in the simulator, texts are
 * dropped. Only the node's thread may use it.
 */
final class NodeLoggerFacade {
    private BiConsumer<Level, String> logger = (level, text) -> {};

    /** Sets the logger, which must not block. */
    void sendTo(final BiConsumer<Level, String> target) {
        logger = target;
    }

    /** Reports something that needs no action. */
    void info(final String text) {
        logger.accept(Level.INFO, text);
    }

    /** Reports something that an operator should look at. */
    void warn(final String text) {
        logger.accept(Level.WARNING, text);
    }
}
