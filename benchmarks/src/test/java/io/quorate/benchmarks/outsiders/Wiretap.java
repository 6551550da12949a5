package io.quorate.benchmarks.outsiders;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.BitUtil;

/** Stands between one sender and a member of the test, and records the frames that pass. */
final class Wiretap implements AutoCloseable {
    private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final SocketAddress member;
    private final List<Frame> frames = new CopyOnWriteArrayList<>();

    /** The payload of an Aeron data frame, and the stream that it was sent on. */
    @SuppressWarnings("ArrayRecordComponent")            // frames are never compared
    record Frame(int streamId, int sessionId, byte[] bytes) {
    }

    /** Passes datagrams on to that port of the loopback interface. */
    Wiretap(final String address) throws IOException {
        member = new InetSocketAddress(InetAddress.getLoopbackAddress(), portOf(address));
        final Thread thread = new Thread(this::run, "wiretap");
        thread.setDaemon(true);
        thread.start();
    }

    static int portOf(final String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    List<Frame> frames() {
        return List.copyOf(frames);
    }

    private void run() {
        final byte[] bytes = new byte[1 << 16];
        SocketAddress sender = member;
        try {
            while (true) {
                final DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
                socket.receive(packet);
                final boolean isBack = packet.getSocketAddress().equals(member);
                if (!isBack) {
                    sender = packet.getSocketAddress();
                    record(ByteBuffer.wrap(bytes, 0, packet.getLength()).order(LITTLE_ENDIAN));
                }
                packet.setSocketAddress(isBack ? sender : member);
                socket.send(packet);
            }
        } catch (final IOException closed) {
            // the test has ended
        }
    }

    private void record(final ByteBuffer datagram) {
        int at = 0;
        while (at + DataHeaderFlyweight.HEADER_LENGTH < datagram.limit()
                && datagram.getShort(at + HeaderFlyweight.TYPE_FIELD_OFFSET)
                        == HeaderFlyweight.HDR_TYPE_DATA) {
            final int length = datagram.getInt(at);
            if (length < DataHeaderFlyweight.HEADER_LENGTH) {
                return;                          // a heartbeat
            }
            final byte[] payload = new byte[length - DataHeaderFlyweight.HEADER_LENGTH];
            datagram.get(at + DataHeaderFlyweight.HEADER_LENGTH, payload);
            frames.add(new Frame(datagram.getInt(at + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET),
                    datagram.getInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET), payload));
            at += BitUtil.align(length, DataHeaderFlyweight.HEADER_LENGTH);
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
