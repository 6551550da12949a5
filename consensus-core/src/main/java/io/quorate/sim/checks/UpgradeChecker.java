package io.quorate.sim.checks;

import io.quorate.raft.FormatUpgrade;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.disk.SimulatedEntry;

/**
 * Checks the upgrade: no old build holds its entry, no member stores it before its disk has the
 * mark that old builds refuse, and all members see it at the same entry, also after a snapshot.
 */
final class UpgradeChecker {
    private final SimulationContext sim;
    private long seenIndex;                              // of the committed entries
    private long upgradeIndex = Long.MAX_VALUE;

    UpgradeChecker(final SimulationContext sim) {
        this.sim = sim;
    }

    void onAppend(final SimulatedNode node, final SimulatedEntry entry) {
        if (entry.isUpgrade()) {
            requireMark(node);
        }
    }

    /**
     * Checks the upgrade after a node's duty cycle. Call it after the committed history has seen
     * the cycle.
     */
    void afterCycle(final SimulatedNode node) {
        final CommittedLogChecker history = sim.checks.commitment;
        while (upgradeIndex == Long.MAX_VALUE && seenIndex < history.lastIndex()) {
            upgradeIndex = history.get(++seenIndex).isUpgrade() ? seenIndex : upgradeIndex;
        }
        if (node.raft().upgrade().isInLog()) {
            requireMark(node);
        }
        requireAgreement(node, node.raft().commitIndex());
        requireAgreement(node, node.disk().log().firstIndex() - 1);
    }

    private void requireMark(final SimulatedNode node) {
        if (sim.builds.isOld(node) || !node.stored().hardState.isUpgraded()) {
            throw new RuleViolation("upgrade: node {} holds the upgrade, and an old build {}",
                    node.id(), sim.builds.isOld(node) ? "runs there" : "would open its disk");
        }
    }

    private void requireAgreement(final SimulatedNode node, final long index) {
        final FormatUpgrade upgrade = node.raft().upgrade();
        if (upgrade.isInEffectAt(index) != (index >= upgradeIndex)) {
            throw new RuleViolation("upgrade: node {} takes entry {} for one {} the upgrade",
                    node.id(), index, index >= upgradeIndex ? "before" : "after");
        }
    }
}
