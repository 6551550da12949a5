package io.quorate.benchmarks.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.results.Links;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Numbered datagrams go from a member's test host to the client's. */
@Timeout(120)
class ImpairedLinksTest {
    private static final int DATAGRAMS = 10_000;
    private static final int BURST = 200;
    private static final int BYTES = 1_408;
    private static final int PORT = 9_001;

    private record Arrivals(int lost, int overtaken) {
    }

    /** Starts the sender, and prints how many datagrams were lost and how many overtaken. */
    static final class Receiver {
        private Receiver() {
        }

        public static void main(final String[] arguments) throws IOException {
            final Links links = Links.ofLabel(arguments[0]);
            int received = 0;
            int overtaken = 0;
            try (DatagramSocket socket = new DatagramSocket(PORT)) {
                socket.setReceiveBufferSize(4 << 20);
                new ProcessBuilder(TestHosts.member(links, 1).command(ChildProcess.java(List.of(),
                        Sender.class, List.of(TestHosts.client(links).address())))).start();
                final DatagramPacket packet = new DatagramPacket(new byte[BYTES], BYTES);
                for (int highest = -1; receive(socket, packet); received++) {
                    final int number = ByteBuffer.wrap(packet.getData()).getInt();
                    overtaken += number < highest ? 1 : 0;
                    highest = Math.max(highest, number);
                    socket.setSoTimeout(3_000);
                }
            }
            System.out.println((DATAGRAMS - received) + " " + overtaken);
        }

        private static boolean receive(final DatagramSocket socket, final DatagramPacket packet)
                throws IOException {
            try {
                socket.receive(packet);
                return true;
            } catch (final SocketTimeoutException ended) {
                return false;
            }
        }
    }

    /** Sends the datagrams in bursts. */
    static final class Sender {
        private Sender() {
        }

        public static void main(final String[] arguments) throws IOException {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(arguments[0], PORT));
                for (int number = 0; number < DATAGRAMS; number++) {
                    socket.send(new DatagramPacket(
                            ByteBuffer.allocate(BYTES).putInt(number).array(), BYTES));
                    LockSupport.parkNanos(number % BURST == 0 ? 20_000_000 : 0);
                }
            }
        }
    }

    private static Arrivals over(final Links links) throws IOException {
        final StringWriter why = new StringWriter();
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(why)) == Links.HOSTS, why::toString);
        try (TestHosts hosts = new TestHosts(1, links)) {
            final String output = new String(hosts.onClient(
                    ChildProcess.java(List.of(), Receiver.class, List.of(links.label())))
                    .redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
            final String[] counts = output.strip().split(" ", -1);
            assertEquals(2, counts.length, output);
            return new Arrivals(Integer.parseInt(counts[0]), Integer.parseInt(counts[1]));
        }
    }

    @Test
    @Tag("long")
    void lossyHostsLoseAboutOneDatagramInAHundred() throws IOException {
        final Arrivals arrivals = over(Links.HOSTS_LOSSY);

        assertTrue(arrivals.lost() > 40 && arrivals.lost() < 200, arrivals.toString());
    }

    @Test
    @Tag("long")
    void reorderingHostsLetDatagramsOvertakeOthersAndLoseNone() throws IOException {
        final Arrivals arrivals = over(Links.HOSTS_REORDERING);

        assertTrue(arrivals.lost() == 0 && arrivals.overtaken() > 20, arrivals.toString());
    }

    @Test
    void aBenchmarkThatWouldGetCleanLinksInsteadIsRefused() {
        assertTrue(assertThrows(IllegalStateException.class,
                () -> TestHosts.member(Links.HOSTS_LOSSY, 1)).getMessage().contains("peers"));
    }
}
