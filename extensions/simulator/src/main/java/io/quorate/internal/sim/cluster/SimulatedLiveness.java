package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.port.Liveness;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.sim.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.IntHashSet;

/**
 * The links by which processes watch each other, if the run has them. A running host reports the
 * end of its process to all members that it can reach; a host that went down reports nothing.
 */
public final class SimulatedLiveness {
    private static final long NEWS_NS_MAX = 2 * RunParameters.MILLIS;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final boolean isThere;
    private final Map<Integer, Link> links = new HashMap<>();    // by id
    private final IntHashSet gone = new IntHashSet();    // as their hosts report

    /**
     * Draws whether a run has liveness links: half of all runs do, and every run with partly healed
     * partitions.
     */
    public static SimulatedLiveness draw(final SimulationContext sim, final SeededRandom random) {
        return new SimulatedLiveness(sim, random, sim.has(Fault.HALF_MENDED) ? 1 : 0.5);
    }

    /** Links that are there with that chance. */
    public SimulatedLiveness(final SimulationContext sim, final SeededRandom random,
            final double share) {
        this.sim = sim;
        this.random = random;
        isThere = random.chance(share);
    }

    /** Creates the links of a node that starts. */
    Liveness of(final SimulatedNode node) {
        links.put(node.id(), new Link());
        gone.remove(node.id());
        return links.get(node.id());
    }

    /** Whether clients have learned, by their liveness links, that member {@code id} has ended. */
    public boolean isGone(final int id) {
        return gone.contains(id);
    }

    /** Reports that a process has ended, alone or with its host. */
    void ended(final SimulatedNode ended, final boolean isHostDown) {
        if (!isThere || isHostDown) {
            return;
        }
        gone.add(ended.id());
        for (final SimulatedNode other : sim.nodes) {
            if (other != ended && other.isUp() && !sim.network.isCut(ended.id(), other.id())) {
                final Link link = links.get(other.id());
                final long wayNs = sim.network.extraDelay.ns(ended.id(), other.id(), 0);
                sim.time.after(wayNs + random.between(1, NEWS_NS_MAX), () -> {
                    link.lost.addInt(ended.id());
                    other.wakeSoon();
                    sim.coverage.count(Fault.LOST_LINK);
                });
            }
        }
    }

    private static final class Link implements Liveness {
        private final IntArrayList lost = new IntArrayList();

        @Override
        public int poll(final LostHandler handler) {
            final int count = lost.size();
            for (int i = 0; i < count; i++) {
                handler.onLost(lost.getInt(i));
            }
            lost.clear();
            return count;
        }

        @Override
        public void peers(final List<Peer> peers) {
            // a process is one member
        }

        @Override
        public boolean onHeard(final int peer) {
            return false;
        }

        @Override
        public void wakeBy(final Runnable waker) {
            // the simulator polls
        }

        @Override
        public long endedNs() {
            return 0;
        }

        @Override
        public boolean isWatching(final int peer) {
            return false;
        }

        @Override
        public void close() {
            // the next life has a link of its own
        }
    }
}
