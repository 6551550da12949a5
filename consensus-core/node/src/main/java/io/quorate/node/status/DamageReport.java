package io.quorate.node.status;

import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation;
import io.quorate.raft.Raft;
import io.quorate.raft.StoredDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The findings about damaged entries and snapshots in a member's explanation. */
public final class DamageReport {
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);

    private DamageReport() {
    }

    /**
     * Adds the damage that a member has found on its disk since it started, even if it is repaired,
     * and the damage that it has received lately.
     */
    public static Explanation addTo(final Explanation explanation, final Raft raft) {
        final List<Finding> findings = new ArrayList<>(explanation.findings());
        final StoredDamage stored = raft.storedDamage();
        if (stored.inLog() > 0) {
            findings.add(onDisk(stored.logFinding(), stored.isLogDamaged()
                    ? "it lets others lead until a snapshot covers that"
                    : "it no longer needs that"));
        }
        if (stored.inSnapshots() > 0) {
            findings.add(onDisk(stored.snapshotFinding(), stored.isSnapshotDamaged()
                    ? "it takes a new snapshot" : "it has a new snapshot"));
        }
        if (raft.receivedDamage().isWithin(RECENT_NS)) {
            findings.add(finding(raft.receivedDamage().describeLast()));
        }
        return new Explanation(explanation.node(), explanation.cluster(), findings);
    }

    private static Finding onDisk(final String place, final String consequence) {
        return finding("this member has found damage in " + place + "; " + consequence
                + "; check its disk");
    }

    private static Finding finding(final String sentence) {
        return new Finding(Explanation.Subject.DAMAGE, sentence, List.of());
    }
}
