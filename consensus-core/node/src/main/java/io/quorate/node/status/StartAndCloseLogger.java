package io.quorate.node.status;

import io.quorate.Quorate;
import io.quorate.node.NodeConfig;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Logs one line when a node has started, and one when it is closed. Any thread. */
public final class StartAndCloseLogger {
    private final BackgroundLogger log;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /**
     * Logs the start of a node.
     *
     * @param group what messages call the node's group, such as "cluster 1"
     */
    public StartAndCloseLogger(final String group, final NodeConfig config) {
        log = new BackgroundLogger(config.memberId(), group);
        log.log(Level.INFO, "has started: Quorate ", Quorate.version(), "; ",
                disk(config.disk()), "; transport ", config.wire().transport(), ", link ",
                config.wire().link(), "; members ", members(config));
    }

    private static String disk(final NodeConfig.Disk disk) {
        return (disk.directory() == null ? ""
                : "directory " + disk.directory().toAbsolutePath().normalize() + ", ")
                + "storage " + disk.storage() + ", durability " + disk.durability().label();
    }

    private static String members(final NodeConfig config) {
        return config.members().stream()
                .map(member -> member.id()
                        + (member.address().isEmpty() ? "" : " at " + member.address()))
                .collect(Collectors.joining(", "));
    }

    /**
     * Logs once that the node is closed. Waits briefly until the line is written, as the process
     * may end next.
     */
    public void onClosed(final long term, final long appliedIndex) {
        if (isClosed.compareAndSet(false, true)) {
            log.logAndWait(Level.INFO, "is closed in term ", term,
                    ", with entries applied up to ", appliedIndex);
        }
    }
}
