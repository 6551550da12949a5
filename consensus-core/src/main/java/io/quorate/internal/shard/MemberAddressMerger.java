package io.quorate.internal.shard;

import io.quorate.port.TransportFactory.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Merges what the clients of all shards know of the members, for connections that they share. Only
 * shards in use learn anything, so the newest change of an address counts. It then stays for a
 * second, or shards that try addresses out of step would leave none time to connect.
 */
final class MemberAddressMerger {
    static final long STAY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Object, List<Peer>> byGroup = new HashMap<>();
    private final Map<Integer, Peer> merged = new TreeMap<>();
    private final Map<Integer, Long> movedNs = new HashMap<>();

    /** Updates one group's members, and returns the merged members of all groups. */
    List<Peer> update(final Object group, final List<Peer> members, final long nowNs) {
        final List<Peer> before = byGroup.put(group, List.copyOf(members));
        for (final Peer member : members) {
            final Peer known = merged.putIfAbsent(member.id(), member);
            final Long lastNs = movedNs.get(member.id());
            if (known != null && !known.equals(member) && before != null && !before.contains(member)
                    && (lastNs == null || nowNs - lastNs >= STAY_NS)) {
                merged.put(member.id(), member);
                movedNs.put(member.id(), nowNs);
            }
        }
        merged.keySet().removeIf(id -> byGroup.values().stream().flatMap(List::stream)
                .noneMatch(member -> member.id() == id));
        return List.copyOf(merged.values());
    }
}
