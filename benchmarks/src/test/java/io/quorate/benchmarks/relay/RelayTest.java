package io.quorate.benchmarks.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.results.network.Network;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What comes through a relay, by datagram and by TCP, and what does not. */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for all of 127.0.0.0/8")
class RelayTest {
    private static final int DEADLINE_MS = 20_000;
    private static final int SILENCE_MS = 300;

    private final List<Integer> ports = FreePorts.find(2);
    private final InetSocketAddress toSecond = new InetSocketAddress("127.8.1.2", ports.get(1));
    private Relay relay;

    @BeforeEach
    void open() throws IOException {
        relay = new Relay(ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList(), ClusterConfig.of(1, "localhost:1").client(),
                Network.NONE, 0);
    }

    @AfterEach
    void close() {
        relay.requireRuns();
        relay.close();
    }

    private static void send(final DatagramSocket by, final String word,
            final InetSocketAddress to) throws IOException {
        by.send(new DatagramPacket(word.getBytes(US_ASCII), word.length(), to));
    }

    /** The next word, and who seems to have said it. */
    private static String receive(final DatagramSocket by, final List<InetSocketAddress> senders)
            throws IOException {
        final DatagramPacket packet = new DatagramPacket(new byte[99], 99);
        by.receive(packet);
        senders.add((InetSocketAddress) packet.getSocketAddress());
        return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
    }

    private static boolean isReceived(final DatagramSocket by,
            final List<InetSocketAddress> senders) throws IOException {
        try {
            return !receive(by, senders).isEmpty();
        } catch (final SocketTimeoutException silence) {
            return false;
        }
    }

    private DatagramSocket second() throws IOException {
        final DatagramSocket second =
                new DatagramSocket(ports.get(1), InetAddress.getLoopbackAddress());
        second.setSoTimeout(DEADLINE_MS);
        return second;
    }

    private static DatagramSocket sender() throws IOException {
        final DatagramSocket sender = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        sender.setSoTimeout(DEADLINE_MS);
        return sender;
    }

    @Test
    void whatIsAnsweredToTheSourceOfADatagramComesBackToItsSender() throws IOException {
        final List<InetSocketAddress> senders = new ArrayList<>();
        try (DatagramSocket second = second(); DatagramSocket one = sender();
                DatagramSocket other = sender()) {
            send(one, "from one", toSecond);
            assertEquals("from one", receive(second, senders));
            send(other, "from other", toSecond);
            assertEquals("from other", receive(second, senders));

            send(second, "to one", senders.get(0));
            send(second, "to other", senders.get(1));

            assertEquals("to one", receive(one, senders));
            assertEquals("to other", receive(other, senders));
            assertEquals(toSecond, senders.get(2));               // as if it had come from there
        }
    }

    @Test
    void aCutDropsDatagramsInOneDirectionOnly() throws IOException {
        final List<InetSocketAddress> senders = new ArrayList<>();
        try (DatagramSocket second = second(); DatagramSocket first = sender()) {
            send(first, "before", toSecond);
            assertEquals("before", receive(second, senders));
            relay.lose(1, 1, 0);
            send(first, "meanwhile", toSecond);
            send(second, "answer", senders.get(0));
            assertEquals("answer", receive(first, senders));
            await(() -> relay.lost() == 1);
            second.setSoTimeout(SILENCE_MS);
            assertThrows(SocketTimeoutException.class, () -> receive(second, senders));
            relay.lose(1, 0, 0);
            second.setSoTimeout(DEADLINE_MS);
            send(first, "after", toSecond);
            assertEquals("after", receive(second, senders));
        }
    }

    @Test
    void aShareOfTheDatagramsIsLost() throws IOException {
        final List<InetSocketAddress> senders = new ArrayList<>();
        try (DatagramSocket second = second(); DatagramSocket first = sender()) {
            relay.lose(1, 0.5, 0);
            int received = 0;
            second.setSoTimeout(SILENCE_MS);
            for (int i = 0; received == 0 || relay.lost() == 0; i++) {
                assertTrue(i < 60, "of " + i + " datagrams " + received + " were received");
                send(first, "word", toSecond);
                received += isReceived(second, senders) ? 1 : 0;
            }
        }
    }

    // ---- links by TCP ---------------------------------------------------------------------------

    private TcpLiveness member(final int id, final int incarnation) {
        final TcpLiveness member =
                TcpLiveness.open(7, id, incarnation, "127.0.0.1:" + ports.get(id - 1));
        final int other = 3 - id;
        member.peers(List.of(new Peer(other, "127.8." + id + "." + other + ":"
                + ports.get(other - 1))));
        return member;
    }

    private static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DEADLINE_MS);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "not in time");
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static boolean isSilent(final TcpLiveness member, final long forNs) {
        final long endNs = System.nanoTime() + forNs;
        boolean isSilent = true;
        while (System.nanoTime() - endNs < 0) {
            isSilent &= member.poll(peer -> {}) == 0;
            LockSupport.parkNanos(1_000_000);
        }
        return isSilent;
    }

    /**
     * Opens and closes the second member until the first has connected to one of them, whose end it
     * then reports.
     */
    private int meetAndMiss(final TcpLiveness first, final int incarnation) {
        int tries = 0;
        for (boolean isMissed = false; !isMissed; tries++) {
            try (TcpLiveness second = member(2, incarnation + tries)) {
                assertTrue(isSilent(second, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS)));
            }
            isMissed = !isSilent(first, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS));
            assertTrue(tries < 60, "the first has met none of " + tries);
        }
        return incarnation + tries;
    }

    @Test
    void theEndOfAProcessIsReportedThroughTheRelay() {
        try (TcpLiveness first = member(1, 1)) {
            meetAndMiss(first, 1);
        }
    }

    @Test
    void aProcessThatEndedBeforeTheCutIsReportedOnlyAfterIt() {
        try (TcpLiveness first = member(1, 1)) {
            meetAndMiss(first, 1);
            await(() -> first.poll(peer -> {}) > 0);
            relay.lose(1, 1, 1);
            await(() -> isSilent(first, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS)));
            relay.lose(1, 0, 0);
            await(() -> first.poll(peer -> {}) > 0);
        }
    }

    @Test
    void aProcessThatEndsDuringACutIsReportedOnlyAfterIt() {
        try (TcpLiveness first = member(1, 1)) {
            final int incarnation = meetAndMiss(first, 1);
            final TcpLiveness second = member(2, incarnation);
            await(() -> isSilent(first, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS)));   // it is back
            relay.lose(1, 1, 1);
            assertTrue(isSilent(first, TimeUnit.MILLISECONDS.toNanos(SILENCE_MS)));
            second.close();
            assertTrue(isSilent(first, TimeUnit.MILLISECONDS.toNanos(2L * SILENCE_MS)));
            relay.lose(1, 0, 0);
            await(() -> first.poll(peer -> {}) > 0);
        }
    }
}
