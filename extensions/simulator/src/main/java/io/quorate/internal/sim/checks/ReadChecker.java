package io.quorate.internal.sim.checks;

import io.quorate.check.KeyValueCall;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.ReadLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks that a read at any level sees exactly the state at the index that its answer names, and
 * that this index never falls while a process runs.
 */
public final class ReadChecker {
    private record Seen(int number, int node, String key, ReadLevel level, long index,
            long value) {
    }

    private final List<Seen> all = new ArrayList<>();
    private final Map<Integer, Long> shown = new HashMap<>();    // the newest index, by process

    public void onRead(final int number, final SimulatedNode node, final String key,
            final ReadLevel level, final long index, final long value) {
        final Long before = shown.put(node.processId(), index);
        if (before != null && index < before) {
            throw new RuleViolation("I8 reads: node {} answered read {} from index {}, after it"
                    + " answered one from index {}", node.id(), number, index, before);
        }
        all.add(new Seen(number, node.id(), key, level, index, value));
    }

    /**
     * Checks that each read returned the value that its key had at the read's index. {@code states}
     * holds each key's values by index.
     */
    public void check(final Map<String, NavigableMap<Long, Long>> states) {
        for (final Seen seen : all) {
            final Map.Entry<Long, Long> state =
                    states.getOrDefault(seen.key, new TreeMap<>()).floorEntry(seen.index);
            final long expected = state == null ? KeyValueCall.ABSENT : state.getValue();
            if (seen.value != expected) {
                throw new RuleViolation("I11 reads: {} read {} of {} at node {} returned {} at"
                        + " index {}, but the state there is {}", seen.level, seen.number, seen.key,
                        seen.node, seen.value, seen.index, expected);
            }
        }
    }
}
