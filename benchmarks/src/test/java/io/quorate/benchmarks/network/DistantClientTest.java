package io.quorate.benchmarks.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.ClientTransport;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.results.network.Network;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A busy machine only makes things later, so these tests ask for no upper bound of a time. */
@Timeout(120)
class DistantClientTest {
    private static final Network NETWORK = NetworkFiles.find("n:a@b:40/0/0:0/0/0");
    private static final long ONE_WAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A connection that carries nothing, and can end. */
    private static final class Connection extends InMemoryClientTransport {
        private boolean hasEnded;

        @Override
        public boolean connect(final int member) {
            return !hasEnded;
        }

        @Override
        public int breaksOf(final int member) {
            return hasEnded ? 1 : 0;
        }

        @Override
        public boolean await(final long timeoutNs) {
            LockSupport.parkNanos(timeoutNs);
            return true;
        }

        @Override
        public boolean send(final int member, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return !hasEnded;
        }

        @Override
        public int frameCapacity() {
            return 0;
        }

        @Override
        public int poll(final FrameHandler handler, final int limit) {
            return 0;
        }

        @Override
        public void close() {
            hasEnded = true;
        }
    }

    /** Links that report member 2 as lost whenever they are asked. */
    private static final class LostMember implements Liveness {
        @Override
        public int poll(final LostHandler handler) {
            handler.onLost(2);
            return 1;
        }

        @Override
        public boolean onHeard(final int peer) {
            return false;
        }

        @Override
        public void wakeBy(final Runnable waker) {
            // the test polls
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
        public void peers(final List<Peer> peers) {
            // it watches only that member
        }

        @Override
        public void close() {
            // it holds nothing
        }
    }

    @Test
    void aConnectionSeemsOpenUntilItsEndHasCrossedTheNetwork() {
        final Connection bare = new Connection();
        final ClientTransport delayed = new DelayedClientTransport(bare, new Arrivals(NETWORK, 1));
        final long endedNs = System.nanoTime();
        bare.close();

        while (delayed.connect(1) && delayed.breaksOf(1) == 0) {
            delayed.await(Long.MAX_VALUE);               // the end's arrival must end the wait
        }

        assertTrue(System.nanoTime() - endedNs >= ONE_WAY_NS);
        assertEquals(1, delayed.breaksOf(1));
    }

    @Test
    void aLostProcessWakesTheClientAfterOneAndAHalfRoundTrips() throws InterruptedException {
        final Semaphore woken = new Semaphore(0);
        final List<Integer> lost = new ArrayList<>();
        try (Liveness delayed = new DelayedLiveness(new LostMember(), NETWORK)) {
            delayed.wakeBy(woken::release);
            final long endedNs = System.nanoTime();
            while (delayed.poll(lost::add) == 0) {
                woken.acquire();
            }

            assertTrue(System.nanoTime() - endedNs >= 3 * ONE_WAY_NS);
            assertEquals(2, lost.get(0));
        }
    }
}
