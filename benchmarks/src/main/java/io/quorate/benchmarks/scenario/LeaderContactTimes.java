package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ObservedGroup;
import io.quorate.benchmarks.rig.ElectionEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers when each member last heard from a leader that it has lost since, from its counters.
 */
final class LeaderContactTimes {
    private record Contact(long lostNs, ElectionEvent event) {
    }

    private final ObservedGroup cluster;
    private final List<Contact> contacts = new ArrayList<>();
    private final int[] leaders;
    private final long[] terms;
    private final long[] heardNs;                        // by the member's clock; 0 is never

    LeaderContactTimes(final ObservedGroup cluster, final int members) {
        this.cluster = cluster;
        leaders = new int[members + 1];
        terms = new long[members + 1];
        heardNs = new long[members + 1];
    }

    /** Starts recording. */
    void start() {
        contacts.clear();
    }

    /** Updates from a member's counters; a member that is down has no leader. */
    void see(final int id, final int leader, final long term, final long nowHeardNs) {
        final boolean isLost = leaders[id] != 0 && leaders[id] != id
                && (leader != leaders[id] || term != terms[id]);
        final boolean isAnotherHeard = leader != 0 && leader != id;
        final long lastNs = isAnotherHeard ? heardNs[id] : nowHeardNs;
        if (isLost && lastNs != 0) {
            contacts.add(new Contact(cluster.nowNs(),
                    new ElectionEvent(lastNs - cluster.aheadNs(id),
                            ElectionEvent.Kind.LAST_HEARD, id, terms[id], leaders[id])));
        }
        leaders[id] = leader;
        terms[id] = term;
        heardNs[id] = nowHeardNs;
    }

    /** The last contacts with leaders that were lost since that time. */
    List<ElectionEvent> since(final long fromNs) {
        return contacts.stream().filter(contact -> contact.lostNs - fromNs >= 0).map(Contact::event)
                .toList();
    }
}
