package io.quorate.transport.aeron;

import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Chooses the default length of datagrams: up to 64 KiB if all members are on this host, else what
 * any Ethernet carries unfragmented, as many networks drop fragments.
 */
final class DatagramSize {
    /** Fits a frame of 1,500 bytes, with room for the headers of a tunnel. */
    static final int ETHERNET = 1408;
    /** Fewer system calls for much data. The loopback interface fragments none of that length. */
    static final int ONE_HOST = 32 << 10;
    /** The same where sockets hold many of them: it has room for three commands of 16 KiB. */
    static final int LONGEST = 65_504;
    private static final int LONGEST_IN_SOCKET = 16;
    // On the own host a datagram arrives at once or not at all.
    private static final int TIMEOUT_MS = 200;
    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|127(?:\\.\\d{1,3}){3}|\\[(?:0*:)*0*1\\]|(?:0*:)+0*1");

    private DatagramSize() {
    }

    /** Returns the default datagram length for the members in {@code settings}. */
    static int of(final Settings settings) {
        if (!settings.name().equals(AeronTransportFactory.UDP)) {
            return ONE_HOST;
        }
        for (final Peer member : settings.members()) {
            if (!LOOPBACK.matcher(hostOf(member)).matches()) {
                return ETHERNET;
            }
        }
        if (settings.members().isEmpty()) {
            return ETHERNET;
        }
        final String host = hostOf(settings.members().get(0));
        if (DriverSettings.grantedBuffer() >= LONGEST_IN_SOCKET * LONGEST
                && isCarried(host, LONGEST)) {
            return LONGEST;
        }
        return isCarried(host, ONE_HOST) ? ONE_HOST : ETHERNET;
    }

    private static String hostOf(final Peer member) {
        return member.address().substring(0, Math.max(0, member.address().lastIndexOf(':')));
    }

    /** Whether a datagram of that length really arrives at that address; sends one to find out. */
    private static boolean isCarried(final String host, final int length) {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getByName(host))) {
            final byte[] sent = new byte[length];
            Arrays.fill(sent, (byte) socket.getLocalPort());
            socket.setSoTimeout(TIMEOUT_MS);
            socket.send(new DatagramPacket(sent, sent.length, socket.getLocalSocketAddress()));
            final DatagramPacket received = new DatagramPacket(new byte[length], length);
            socket.receive(received);
            return Arrays.equals(sent, received.getData());
        } catch (final IOException notCarried) {
            return false;
        }
    }
}
