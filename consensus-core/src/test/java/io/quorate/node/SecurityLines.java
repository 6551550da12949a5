package io.quorate.node;

import io.quorate.Await;
import io.quorate.node.events.SecurityLog;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what is logged of security while it is open. */
final class SecurityLines extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger(SecurityLog.NAME);
    private final List<String> lines = new CopyOnWriteArrayList<>();

    SecurityLines() {
        logger.addHandler(this);
        logger.setUseParentHandlers(false);
    }

    /** The lines of that cluster so far. They are written in order, so a last one is awaited. */
    List<String> of(final long clusterId) {
        final String mark = "mark " + System.nanoTime();
        SecurityLog.of(0, "no cluster").accept(Level.INFO, mark);
        Await.until("the log", () -> lines.stream().anyMatch(line -> line.endsWith(mark)));
        return lines.stream().filter(line -> line.contains(" of cluster " + clusterId + " "))
                .map(line -> line.replace(" of cluster " + clusterId, "")).toList();
    }

    @Override
    public void publish(final LogRecord record) {
        lines.add(record.getMessage());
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
