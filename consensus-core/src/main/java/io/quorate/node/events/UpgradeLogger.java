package io.quorate.node.events;

import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import java.lang.System.Logger.Level;
import java.util.List;

/** Logs the upgrade of a cluster, and the members that it shuts out because they are old builds. */
final class UpgradeLogger {
    private final Raft raft;
    private final LazyLogSink log;
    private boolean isUpgradeNews;           // this process has seen the cluster without it
    private List<Integer> refused = List.of();

    UpgradeLogger(final Raft raft, final LazyLogSink log) {
        this.raft = raft;
        this.log = log;
    }

    /** Logs what has changed since the last call. */
    void report() {
        if (!raft.upgrade().isInLog()) {
            isUpgradeNews = raft.lastIndex() > 0;
            return;
        }
        if (isUpgradeNews && raft.upgrade().isInEffectAt(raft.commitIndex())) {
            isUpgradeNews = false;
            log.log(Level.INFO, "sees that the cluster is upgraded: it writes the new"
                    + " formats, and no member can go back to an old build");
        }
        if (raft.role() == Role.LEADER || raft.leaderId() == 0) {
            reportRefused(raft.upgrade().oldBuilds());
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
