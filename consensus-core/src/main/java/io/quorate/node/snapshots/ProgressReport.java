package io.quorate.node.snapshots;

import io.quorate.node.events.Notices;
import java.util.concurrent.TimeUnit;

/** Logs every five seconds how far the work on one snapshot has come. */
final class ProgressReport {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MIB = 1 << 20;

    private final Notices notices;
    private final String verb;
    private long index;                                  // of the snapshot; 0 while there is none
    private long dueNs;

    /** Creates a report for work that the verb names, such as "restores". */
    ProgressReport(final Notices notices, final String verb) {
        this.notices = notices;
        this.verb = verb;
    }

    /** That many bytes of the snapshot which ends with that entry are done. */
    void update(final long lastIndex, final long done, final long length, final long nowNs) {
        if (lastIndex != index) {
            index = lastIndex;
            dueNs = nowNs + INTERVAL_NS;
        } else if (nowNs - dueNs >= 0) {
            dueNs = nowNs + INTERVAL_NS;
            notices.info(verb + " a snapshot up to entry " + lastIndex + ": " + 100 * done / length
                    + " % of " + (length < MIB ? length + " bytes" : length / MIB + " MiB"));
        }
    }
}
