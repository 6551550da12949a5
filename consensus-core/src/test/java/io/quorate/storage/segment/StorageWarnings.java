package io.quorate.storage.segment;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings of storages until it is closed, instead of printing them. */
final class StorageWarnings extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.quorate.storage");
    private final List<String> lines = new CopyOnWriteArrayList<>();

    StorageWarnings() {
        logger.addHandler(this);
        logger.setUseParentHandlers(false);
    }

    /** The warnings so far; the caller may clear them. */
    List<String> lines() {
        return lines;
    }

    @Override
    public void publish(final LogRecord warning) {
        lines.add(warning.getMessage());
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
