package io.quorate.internal.aeron.sockets;

import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.agrona.CloseHelper;

/**
 * Stands in front of a member as an address translation does, with a flow for each sender's port.
 * It has no thread: {@link #pass} moves the datagrams.
 */
public final class UdpRelay implements AutoCloseable {
    private static final int TYPE_OFFSET = 6;

    private final InetSocketAddress target;
    private final DatagramChannel front = open();
    private final Map<SocketAddress, DatagramChannel> flows = new HashMap<>();
    private final Set<SocketAddress> broken = new HashSet<>();
    private final ByteBuffer datagram = ByteBuffer.allocate(1 << 16).order(ByteOrder.LITTLE_ENDIAN);
    private Predicate<ByteBuffer> isLost = any -> false;
    private BooleanSupplier isLate = () -> false;
    private BooleanSupplier isJoined = () -> false;
    private final ByteBuffer joined = ByteBuffer.allocate(SegmentingSender.RUN_BYTES_MAX);
    private final List<Late> late = new ArrayList<>();
    private int naks;

    private record Late(DatagramChannel flow, ByteBuffer datagram) {
    }

    /** Relays to that {@code host:port} on the loopback interface. */
    public UdpRelay(final String address) {
        target = new InetSocketAddress(InetAddress.getLoopbackAddress(),
                Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
    }

    private static DatagramChannel open() {
        try {
            final DatagramChannel channel = DatagramChannel.open()
                    .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            channel.configureBlocking(false);
            return channel;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The address for senders. */
    public String address() {
        return "127.0.0.1:" + front.socket().getLocalPort();
    }

    /** Drops the datagrams that match, in either direction. */
    public void lose(final Predicate<ByteBuffer> which) {
        isLost = which;
    }

    /** Lets some datagrams to the target arrive behind the others that wait with them. */
    public void reorder(final BooleanSupplier which) {
        isLate = which;
    }

    /** Joins some datagrams to the target with the next of their flow, as receive offload does. */
    public void join(final BooleanSupplier which) {
        isJoined = which;
    }

    /** Drops all answers to the ports that have sent so far, for good. */
    public void breakFlows() {
        broken.addAll(flows.keySet());
    }

    /** Whether a port has sent whose flow is not broken. */
    public boolean hasWorkingFlow() {
        return !broken.containsAll(flows.keySet());
    }

    /** How often the target has asked for lost datagrams. */
    public int naks() {
        return naks;
    }

    static boolean isNak(final ByteBuffer frame) {
        return frame.getShort(TYPE_OFFSET) == HeaderFlyweight.HDR_TYPE_NAK;
    }

    static boolean isStatus(final ByteBuffer frame) {
        return frame.getShort(TYPE_OFFSET) == HeaderFlyweight.HDR_TYPE_SM;
    }

    /** Passes on all datagrams that wait. */
    public void pass() {
        try {
            passToTarget();
            for (final Map.Entry<SocketAddress, DatagramChannel> flow : flows.entrySet()) {
                while (receive(flow.getValue()) != null) {
                    naks += isNak(datagram) ? 1 : 0;
                    if (!broken.contains(flow.getKey())) {
                        send(front, flow.getKey());
                    }
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("ReferenceEquality")       // identity is meant
    private void passToTarget() throws IOException {
        DatagramChannel last = null;
        for (SocketAddress from = receive(front); from != null; from = receive(front)) {
            final DatagramChannel flow = flows.computeIfAbsent(from, first -> open());
            if (flow != last || datagram.remaining() > joined.remaining()
                    || !isJoined.getAsBoolean()) {
                sendJoined(last);
            }
            last = flow;
            if (isLate.getAsBoolean()) {
                late.add(new Late(flow,
                        ByteBuffer.allocate(datagram.remaining()).put(datagram).flip()));
            } else if (!isLost.test(datagram)) {
                joined.put(datagram);
            }
        }
        sendJoined(last);
        for (final Late held : late) {
            held.flow().send(held.datagram(), target);
        }
        late.clear();
    }

    private void sendJoined(final DatagramChannel flow) throws IOException {
        if (joined.position() > 0) {
            flow.send(joined.flip(), target);
            joined.clear();
        }
    }

    private SocketAddress receive(final DatagramChannel channel) throws IOException {
        final SocketAddress from = channel.receive(datagram.clear());
        datagram.flip();
        return from;
    }

    private void send(final DatagramChannel channel, final SocketAddress to) throws IOException {
        if (!isLost.test(datagram)) {
            channel.send(datagram, to);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(flows.values());
        CloseHelper.close(front);
    }
}
