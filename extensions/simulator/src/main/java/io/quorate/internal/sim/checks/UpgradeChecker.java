package io.quorate.internal.sim.checks;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.sim.cluster.OldBuildSimulator.Build;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.wire.Message;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks each upgrade: no older build holds its entry, no member stores it before its disk has the
 * mark that those refuse, and all members see it at the same entry, also after a snapshot. Today's
 * build proposes nothing below the baseline version.
 */
final class UpgradeChecker {
    private final SimulationContext sim;
    private final CommittedLogChecker history;
    private long seenIndex;                              // of the committed entries
    /** The committed upgrades, by their entries. */
    private final NavigableMap<Long, Integer> versions =
            new TreeMap<>(Map.of(0L, (int) Message.VERSION));

    UpgradeChecker(final SimulationContext sim, final CommittedLogChecker history) {
        this.sim = sim;
        this.history = history;
    }

    void onAppend(final SimulatedNode node, final SimulatedEntry entry) {
        requireMark(node, entry.upgradeVersion());
        final boolean isFirstEntry = entry.upgradeVersion() > 0
                || entry.type() == EntryType.CONFIGURATION && entry.configuration().isForced();
        if (!isFirstEntry && node.isLeader() && sim.builds.of(node) == Build.TODAY
                && !node.raft().upgrade().isInLog(UpgradeEntry.BASELINE_VERSION)) {
            throw new RuleViolation("upgrade: node {} leads, and has appended an entry of type {}"
                    + " before the upgrade", node.id(), entry.type());
        }
    }

    /**
     * Checks the upgrade after a node's duty cycle. Call it after the committed history has seen
     * the cycle.
     */
    void afterCycle(final SimulatedNode node) {
        while (seenIndex < history.lastIndex()) {
            if (history.get(++seenIndex).upgradeVersion() > 0) {
                versions.put(seenIndex, history.get(seenIndex).upgradeVersion());
            }
        }
        requireMark(node, node.raft().upgrade().versionInLog());
        requireAgreement(node, node.raft().commitIndex());
        requireAgreement(node, node.disk().log().firstIndex() - 1);
    }

    private void requireMark(final SimulatedNode node, final int version) {
        final boolean runsOlder = sim.builds.versionOf(node) < version;
        if (runsOlder || version > Message.VERSION && node.stored().hardState.version() < version) {
            throw new RuleViolation("upgrade: node {} has stored the upgrade, but an old build {}",
                    node.id(), runsOlder ? "runs there" : "would open its disk");
        }
    }

    private void requireAgreement(final SimulatedNode node, final long index) {
        final int version = node.raft().upgrade().versionAt(index);
        if (version != versions.floorEntry(index).getValue()) {
            throw new RuleViolation("upgrade: node {} treats entry {} as version {}, which is the"
                    + " wrong version", node.id(), index, version);
        }
    }
}
