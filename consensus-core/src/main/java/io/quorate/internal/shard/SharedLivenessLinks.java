package io.quorate.internal.shard;

import io.quorate.port.Lendable;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * One set of links between processes for all groups of a node or client. The first group opens the
 * links, the last one that closes ends them. Each group is told of each lost process.
 */
public final class SharedLivenessLinks implements LivenessFactory, Lendable {
    private static final int QUEUE = 64;

    private final LivenessFactory source;
    private final long clusterId;
    private final List<Member> groups = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isPolled = new AtomicBoolean();
    private final Liveness.LostHandler toAll = this::tellAll;
    private MemberAddressMerger ofClient;                      // null for the groups of a node
    private volatile Liveness links;                     // null before the first group

    /** Opens links of that kind, as the cluster of that id. */
    public SharedLivenessLinks(final LivenessFactory source, final long clusterId) {
        this.source = source;
        this.clusterId = clusterId;
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public boolean isLendable() {
        return Lendable.is(source);
    }

    @Override
    public synchronized Liveness open(final Settings settings, final int incarnation,
            final boolean isUnshared) {
        if (links == null) {
            begin(source.open(settings.withClusterId(clusterId), incarnation, isUnshared));
        }
        return join();
    }

    @Override
    public synchronized Liveness watch(final Settings settings) {
        if (links == null) {
            ofClient = new MemberAddressMerger();
            begin(source.watch(settings.withClusterId(clusterId)));
        }
        return join();
    }

    private void begin(final Liveness opened) {
        opened.wakeBy(() -> groups.forEach(group -> group.waker.run()));
        links = opened;
    }

    private Liveness join() {
        final Member group = new Member();
        groups.add(group);
        return group;
    }

    private synchronized void leave(final Member group) {
        if (groups.remove(group)) {
            if (groups.isEmpty()) {
                links.close();
                links = null;
            } else if (ofClient == null) {
                watchAll();
            }
        }
    }

    private synchronized void onPeers(final Member group) {
        if (ofClient == null) {
            watchAll();
        } else {
            links.peers(ofClient.update(group, group.peers, System.nanoTime()));
        }
    }

    /** Watches all members, at the addresses that the node's first group has chosen. */
    private synchronized void watchAll() {
        final Map<Integer, Peer> all = new TreeMap<>();
        groups.forEach(group -> group.peers.forEach(peer -> all.putIfAbsent(peer.id(), peer)));
        links.peers(List.copyOf(all.values()));
    }

    private void tellAll(final int peer) {
        for (final Member group : groups) {
            group.lost.offer(peer);                      // a full queue is told again later
            group.waker.run();
        }
    }

    /**
     * Passes what the liveness links report to all groups, unless another group is already polling.
     */
    private void poll() {
        final Liveness open = links;
        if (open != null && isPolled.compareAndSet(false, true)) {
            try {
                open.poll(toAll);
            } finally {
                isPolled.set(false);
            }
        }
    }

    /** What one group has of the links. */
    private final class Member implements Liveness {
        private final Queue<Integer> lost = new ManyToOneConcurrentArrayQueue<>(QUEUE);
        private volatile List<Peer> peers = List.of();
        private volatile Runnable waker = () -> {};

        @Override
        public int poll(final LostHandler handler) {
            SharedLivenessLinks.this.poll();
            int count = 0;
            for (Integer peer = lost.poll(); peer != null; peer = lost.poll()) {
                handler.onLost(peer);
                count++;
            }
            return count;
        }

        @Override
        public boolean onHeard(final int peer) {
            final Liveness open = links;
            return open != null && open.onHeard(peer);
        }

        @Override
        public void wakeBy(final Runnable next) {
            waker = next;
        }

        @Override
        public long endedNs() {
            final Liveness open = links;
            return open == null ? 0 : open.endedNs();
        }

        @Override
        public boolean isWatching(final int peer) {
            final Liveness open = links;
            return open != null && open.isWatching(peer);
        }

        @Override
        public void peers(final List<Peer> next) {
            peers = List.copyOf(next);
            onPeers(this);
        }

        @Override
        public void close() {
            leave(this);
        }
    }
}
