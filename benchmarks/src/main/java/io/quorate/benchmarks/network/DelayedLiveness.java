package io.quorate.benchmarks.network;

import io.quorate.port.Liveness;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.results.network.Network;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * A client's liveness links that report the end of a member one and a half round trips late. The
 * end of the connection takes one way, and the refusal of the next connection a round trip.
 */
final class DelayedLiveness implements Liveness {
    private final Liveness links;
    private final Network network;
    private final LostHandler onLost = this::onLost;
    private final Queue<Integer> due = new ConcurrentLinkedQueue<>();
    private Runnable waker = () -> {};                   // guarded by this

    DelayedLiveness(final Liveness bare, final Network network) {
        links = bare;
        this.network = network;
    }

    @Override
    public int poll(final LostHandler handler) {
        links.poll(onLost);
        int count = 0;
        for (Integer member = due.poll(); member != null; member = due.poll()) {
            handler.onLost(member);
            count++;
        }
        return count;
    }

    private void onLost(final int member) {
        final long delayNs = 3 * network.link(member, Network.CLIENT).roundTripNs() / 2;
        CompletableFuture.delayedExecutor(delayNs, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> onDue(member));
    }

    private synchronized void onDue(final int member) {
        due.add(member);
        waker.run();
    }

    @Override
    public synchronized void wakeBy(final Runnable next) {
        waker = next;
        links.wakeBy(next);
    }

    @Override
    public boolean isWatching(final int peer) {
        return links.isWatching(peer);
    }

    @Override
    public void peers(final List<Peer> peers) {
        links.peers(peers);
    }

    /** Is not passed on, because a delayed reply would seem to disprove the end. */
    @Override
    public boolean onHeard(final int peer) {
        return false;
    }

    @Override
    public long endedNs() {
        return links.endedNs();
    }

    @Override
    public void close() {
        wakeBy(() -> {});                                // a report can outlast the transport
        links.close();
    }
}
