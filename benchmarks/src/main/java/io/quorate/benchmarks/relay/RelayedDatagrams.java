package io.quorate.benchmarks.relay;

import io.quorate.benchmarks.cluster.LossyLinks;
import io.quorate.benchmarks.network.Arrivals;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * Forwards datagrams from one member to another, and the replies. Aeron's receivers send status
 * messages and NAKs to the source address of the data, so each sending socket gets one here that
 * stands for it. A cut direction loses these messages too.
 */
final class RelayedDatagrams implements Relay.Ready {
    private static final int FLOWS_MAX = 16;             // a restarted member sends again
    private static final int BURST = 64;
    private static final int BUFFER_BYTES = 2 << 20;

    private final Selector selector;
    private final LossyLinks links;
    private final int from;
    private final int to;
    private final InetSocketAddress target;
    private final InetAddress source;                    // of this relay, as the target sees it
    private final DelayedDatagrams forth;
    private final DelayedDatagrams replies;
    private final DatagramChannel front;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
    private final Map<SocketAddress, Flow> flows = new LinkedHashMap<>(FLOWS_MAX, 0.75f, true);

    RelayedDatagrams(final Selector selector, final LossyLinks links, final Arrivals arrivals,
            final int from, final int to, final InetSocketAddress at,
            final InetSocketAddress target) throws IOException {
        this.selector = selector;
        this.links = links;
        this.from = from;
        this.to = to;
        this.target = target;
        source = target.getAddress().isLoopbackAddress() ? target.getAddress() : at.getAddress();
        forth = new DelayedDatagrams(arrivals, from, to);
        replies = new DelayedDatagrams(arrivals, to, from);
        front = open(at, this);
    }

    private DatagramChannel open(final InetSocketAddress at, final Relay.Ready ready)
            throws IOException {
        final DatagramChannel channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
            channel.bind(at);
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ, ready);
            return channel;
        } catch (final IOException e) {
            channel.close();
            throw e;
        }
    }

    /** A sending socket, and the one that stands for it towards the receiver. */
    private final class Flow implements Relay.Ready {
        private final SocketAddress sender;
        private final DatagramChannel back;

        Flow(final SocketAddress sender) throws IOException {
            this.sender = sender;
            back = open(new InetSocketAddress(source, 0), this);
        }

        @Override
        public void onReady() throws IOException {
            for (int i = 0; i < BURST && back.receive(buffer.clear()) != null; i++) {
                if (!links.isLost(to, from)) {
                    replies.add(buffer.flip(), front, sender);
                }
            }
        }
    }

    @Override
    public void onReady() throws IOException {
        for (int i = 0; i < BURST; i++) {
            final SocketAddress sender = front.receive(buffer.clear());
            if (sender == null) {
                return;
            }
            final Flow flow = flow(sender);
            if (!links.isLost(from, to)) {
                forth.add(buffer.flip(), flow.back, target);
            }
        }
    }

    private Flow flow(final SocketAddress sender) throws IOException {
        final Flow known = flows.get(sender);
        if (known != null) {
            return known;
        }
        if (flows.size() == FLOWS_MAX) {
            final SocketAddress oldest = flows.keySet().iterator().next();
            flows.remove(oldest).back.close();
        }
        final Flow flow = new Flow(sender);
        flows.put(sender, flow);
        return flow;
    }

    /** Sends the datagrams that are due; returns the nanoseconds until the next one is. */
    long deliver(final long nowNs) {
        return Math.min(forth.deliver(nowNs), replies.deliver(nowNs));
    }

    void close() {
        CloseHelper.quietClose(front);
        flows.values().forEach(flow -> CloseHelper.quietClose(flow.back));
    }
}
