package io.quorate.internal.node.status;

import io.quorate.Await;
import io.quorate.LogLines;
import java.lang.System.Logger.Level;
import java.util.List;

/** Collects what is logged of security while it is open. */
public final class SecurityLines implements AutoCloseable {
    private final LogLines log = LogLines.of(NodeLog.SECURITY_NAME);

    /** The lines of that cluster so far. They are written in order, so a last one is awaited. */
    public List<String> of(final long clusterId) {
        final List<String> lines = log.lines();
        final String mark = "mark " + System.nanoTime();
        new BackgroundLogger(NodeLog.SECURITY_NAME, 0, "no cluster").log(Level.INFO, mark);
        Await.until("the log", () -> lines.stream().anyMatch(line -> line.endsWith(mark)));
        return lines.stream().filter(line -> line.contains(" of cluster " + clusterId + " "))
                .map(line -> line.replace(" of cluster " + clusterId, "")).toList();
    }

    @Override
    public void close() {
        log.close();
    }
}
