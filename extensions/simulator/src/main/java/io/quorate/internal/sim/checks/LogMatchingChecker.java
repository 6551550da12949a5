package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.disk.SimulatedEntry;
import io.quorate.internal.sim.events.RuleViolation;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * I3, by induction: an index and a term name one entry, and every log that has it has the same
 * term just before it, and so the same entry there, and so on down to the first (§5.3).
 */
final class LogMatchingChecker {
    private record Seen(int crc, long termBefore, int node) {
    }

    private final Long2ObjectHashMap<Seen> seen = new Long2ObjectHashMap<>();

    void onAppend(final SimulatedNode node, final SimulatedEntry entry,
            final long termBefore) {
        final long key = entry.term() << 32 | entry.index();
        final Seen before =
                seen.computeIfAbsent(key, absent -> new Seen(entry.crc(), termBefore, node.id()));
        if (before.crc != entry.crc() || before.termBefore != termBefore) {
            throw new RuleViolation("I3 log matching: node {} and node {} hold different entries,"
                    + " or different preceding entries, at index {} in term {}", before.node,
                    node.id(), entry.index(), entry.term());
        }
    }
}
