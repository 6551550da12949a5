package io.quorate.benchmarks.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A busy machine only makes things later, so these tests ask for no upper bound of a time. */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for all of 127.0.0.0/8")
class RelayNetworkTest {
    private static final InetAddress HOME = InetAddress.getLoopbackAddress();
    private static final long ONE_WAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<Integer> ports = FreePorts.find(2);
    private final InetSocketAddress toSecond = new InetSocketAddress("127.8.1.2", ports.get(1));

    private Relay relay(final String link, final String tcpLinks) throws IOException {
        return new Relay(ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList(),
                ClusterConfig.of(1, "localhost:1").set("detector.link", tcpLinks).client(),
                NetworkFiles.find("n:a+b:0/0/0:0/0/0:a~b~" + link), 7);
    }

    private static void assertOneWaySince(final long startNs) {
        final long tookNs = System.nanoTime() - startNs;
        assertTrue(tookNs >= ONE_WAY_NS, "it took only " + tookNs + " ns");
    }

    @Test
    void aDatagramAndItsAnswerEachTakeHalfARoundTrip() throws IOException {
        try (Relay relay = relay("40/1/0", "none");
                DatagramSocket second = new DatagramSocket(ports.get(1), HOME);
                DatagramSocket first = new DatagramSocket(0, HOME)) {
            final DatagramPacket packet = new DatagramPacket(new byte[1], 1, toSecond);
            final long sentNs = System.nanoTime();
            first.send(packet);
            second.receive(packet);
            assertOneWaySince(sentNs);

            final long answeredNs = System.nanoTime();
            second.send(packet);
            first.receive(packet);
            assertOneWaySince(answeredNs);
            relay.requireRuns();
        }
    }

    @Test
    void someDatagramsAreLostAndTheOthersKeepTheirOrder() throws IOException {
        final int count = 100;
        final List<Integer> received = new ArrayList<>();
        try (Relay relay = relay("2/5/20", "none");
                DatagramSocket second = new DatagramSocket(ports.get(1), HOME);
                DatagramSocket first = new DatagramSocket(0, HOME)) {
            for (int i = 0; i < count; i++) {
                first.send(new DatagramPacket(new byte[] {(byte) i}, 1, toSecond));
            }
            second.setSoTimeout(20);
            while (!received.contains(count)) {
                try {
                    final DatagramPacket packet = new DatagramPacket(new byte[1], 1);
                    second.receive(packet);
                    received.add((int) packet.getData()[0]);
                } catch (final SocketTimeoutException silence) {     // the end mark can be lost too
                    first.send(new DatagramPacket(new byte[] {count}, 1, toSecond));
                }
            }
            relay.requireRuns();
        }

        assertEquals(received.stream().sorted().toList(), received);
        assertEquals(80, received.size() - 1, 12);
    }

    @Test
    void aLivenessLinkLosesNoByteAndItsEndAlsoTakesTheRoundTripOfARefusal() throws IOException {
        final byte[] sent = new byte[20_000];
        new Random(1).nextBytes(sent);
        try (ServerSocket second = new ServerSocket(ports.get(1), 50, HOME);
                Relay relay = relay("40/1/10", "tcp");
                Socket first = connect()) {
            final long sentNs = System.nanoTime();
            first.getOutputStream().write(sent);
            final long closedNs;
            try (Socket accepted = acceptWith(second, sent[0])) {
                assertOneWaySince(sentNs);
                accepted.getOutputStream().write(sent[0]);
                accepted.getOutputStream()
                        .write(accepted.getInputStream().readNBytes(sent.length - 1));
                closedNs = System.nanoTime();
            }

            assertArrayEquals(sent, first.getInputStream().readAllBytes());
            assertOneWaySince(closedNs + 2 * ONE_WAY_NS);
            relay.requireRuns();
        }
    }

    /** The relay listens only once it has seen that the member does. */
    private Socket connect() throws IOException {
        while (true) {
            try {
                return new Socket(toSecond.getAddress(), toSecond.getPort());
            } catch (final ConnectException notYet) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    /** Skips the relay's probes, which send nothing. */
    private static Socket acceptWith(final ServerSocket by, final byte firstByte)
            throws IOException {
        while (true) {
            final Socket accepted = by.accept();
            if (accepted.getInputStream().read() == Byte.toUnsignedInt(firstByte)) {
                return accepted;
            }
            accepted.close();
        }
    }
}
