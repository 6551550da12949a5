package io.quorate.internal.aeron.sockets;

import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.DefaultCongestionControlSupplier;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.BitUtil;

/**
 * Sets the receiver windows of a member's clients, so that together they fill at most half of the
 * member's socket buffer. Each client gets an equal share, which shrinks as clients connect. The
 * other half is for the other members, whose streams keep Aeron's usual window.
 *
 * <p>A share is at least {@value #DATAGRAMS_MIN} datagrams. So with more than some hundred clients
 * that all send at once, the host may drop datagrams.
 */
public final class ClientFlowControl {
    private static final int DATAGRAMS_MIN = 2;
    private static final int EXACT_SHARES_MAX = 32;

    private final CongestionControlSupplier usual = new DefaultCongestionControlSupplier();
    private final Map<Integer, Clients> clientsByStream = new ConcurrentHashMap<>();

    /** Counts the clients of one member, on the driver's conductor. */
    private static final class Clients {
        private int count;

        /**
         * Returns the number of shares that the buffer is divided into. A large number is rounded
         * up to a power of two, as each change sends a status message to every client.
         */
        int shares() {
            return count <= EXACT_SHARES_MAX ? count : BitUtil.findNextPositivePowerOfTwo(count);
        }
    }

    /** Makes the clients that send on that stream share a window. Any thread may call it. */
    public void share(final int streamId) {
        clientsByStream.computeIfAbsent(streamId, first -> new Clients());
    }

    /** Whether clients send to a member on that stream. */
    boolean isOfClients(final int streamId) {
        return clientsByStream.containsKey(streamId);
    }

    /** The supplier for the driver, which calls it for each new image. */
    CongestionControlSupplier supplier() {
        return (registrationId, channel, streamId, sessionId, termLength, mtu, control, source,
                clock, context, counters) -> {
            final Clients clients = clientsByStream.get(streamId);
            return clients == null
                    ? usual.newInstance(registrationId, channel, streamId, sessionId, termLength,
                            mtu, control, source, clock, context, counters)
                    : new Share(clients, context.initialWindowLength() / 2, mtu, termLength);
        };
    }

    /** One client's window. */
    private static final class Share implements CongestionControl {
        private final Clients clients;
        private final int bytes;                         // for all of them
        private final int shortest;
        private final int longest;
        private boolean isClosed;

        Share(final Clients clients, final int bytes, final int mtu, final int termLength) {
            this.clients = clients;
            this.bytes = bytes;
            shortest = DATAGRAMS_MIN * mtu;
            longest = Configuration.receiverWindowLength(termLength, bytes);
            clients.count++;
        }

        @Override
        public long onTrackRebuild(final long nowNs, final long newConsumptionPosition,
                final long lastSmPosition, final long hwmPosition,
                final long startingRebuildPosition, final long endingRebuildPosition,
                final boolean lossOccurred) {
            return CongestionControl.packOutcome(initialWindowLength(), false);
        }

        @Override
        public int initialWindowLength() {
            return Math.min(longest, Math.max(shortest, bytes / clients.shares()));
        }

        @Override
        public int maxWindowLength() {
            return longest;
        }

        @Override
        public boolean shouldMeasureRtt(final long nowNs) {
            return false;
        }

        @Override
        public void onRttMeasurementSent(final long nowNs) {
            // nothing is measured
        }

        @Override
        public void onRttMeasurement(final long nowNs, final long rttNs,
                final InetSocketAddress source) {
            // nothing is measured
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                clients.count--;
            }
        }
    }
}
