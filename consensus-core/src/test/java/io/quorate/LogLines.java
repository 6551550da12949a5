package io.quorate;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the lines of a logger until it is closed, instead of printing them. */
public final class LogLines extends Handler implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger;
    private final Function<LogRecord, String> format;

    private LogLines(final String name, final Function<LogRecord, String> format) {
        this.format = format;
        logger = Logger.getLogger(name);
        logger.addHandler(this);
        logger.setUseParentHandlers(false);
    }

    /** Collects the messages of the logger with that name. */
    public static LogLines of(final String name) {
        return new LogLines(name, LogRecord::getMessage);
    }

    /** The same with each line's level in front, as in {@code INFO member 1 leads}. */
    public static LogLines withLevels(final String name) {
        return new LogLines(name, line -> line.getLevel() + " " + line.getMessage());
    }

    /** The lines so far; the caller may clear them. */
    public List<String> lines() {
        return lines;
    }

    @Override
    public void publish(final LogRecord line) {
        lines.add(format.apply(line));
    }

    @Override
    public void flush() {
        // nothing is buffered
    }

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setUseParentHandlers(true);
    }
}
