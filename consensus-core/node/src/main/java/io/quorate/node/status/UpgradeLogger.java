package io.quorate.node.status;

import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.lang.System.Logger.Level;
import java.util.List;

/** Logs the upgrade of a cluster, and the members that it shuts out because they are old builds. */
final class UpgradeLogger {
    private final Raft raft;
    private final LazyLogSink log;
    private int version = Message.NEWEST_VERSION;        // the lowest that the log was seen with
    private List<Integer> refused = List.of();

    UpgradeLogger(final Raft raft, final LazyLogSink log) {
        this.raft = raft;
        this.log = log;
    }

    /** Logs what has changed since the last call. */
    void report() {
        if (raft.lastIndex() > 0) {
            version = Math.min(version, raft.upgrade().versionInLog());
        }
        if (raft.upgrade().versionAt(raft.commitIndex()) > version) {
            version = raft.upgrade().versionAt(raft.commitIndex());
            log.log(Level.INFO, "sees that the cluster is upgraded: it writes the new"
                    + " formats, and no member can go back to an old build");
        }
        if (raft.role() == Role.LEADER || raft.leaderId() == 0) {
            reportRefused(raft.upgrade().shutOut());
        }
    }

    private void reportRefused(final List<Integer> old) {
        for (int i = 0; i < old.size(); i++) {
            if (!refused.contains(old.get(i))) {
                log.log(Level.WARNING, "refuses ",
                        raft.upgrade().name(old.get(i)), ": it runs an old build, and the cluster"
                                + " is upgraded; start it with the new build, or remove it");
            }
        }
        refused = old;
    }
}
