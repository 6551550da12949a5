package io.quorate.transport.aeron;

import static io.quorate.transport.aeron.TestMessages.awaitHeard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.quorate.Await;
import io.quorate.internal.aeron.member.MemberTransportStartup;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.wire.ClientRequest;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(240)
class AeronTransportTest {
    private static final long CLUSTER_ID = 5;
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final List<Peer> members = FreePorts.members(2);

    /** The driver of an earlier test may still be closing. */
    @BeforeEach
    void beginWithoutADriver() {
        Await.until("no driver's thread", () -> driverThreads() == 0);
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!toClose.isEmpty()) {
            toClose.pop().close();
        }
    }

    @Test
    void membersOpenedByNameShareOneDriverUntilTheLastCloses() {
        final Map<String, String> options = Map.of("aeron.threading", "shared");
        final Transport one = openByName(AeronTransportFactory.IPC, CLUSTER_ID, 1, options);
        final Transport two = openByName(AeronTransportFactory.IPC, CLUSTER_ID, 2, options);
        assertEquals(1, driverThreads());
        awaitHeard(one, two);

        one.close();
        assertEquals(1, driverThreads());
        two.close();
        Await.until("the driver's thread to end", () -> driverThreads() == 0);
    }

    @Test
    void membersUseAnExternalDriverByItsDirectory() {
        final AeronDriver external = kept(AeronDriver.embedded(YieldingIdleStrategy.INSTANCE));
        final Map<String, String> options = Map.of("aeron.directory", external.directory());
        final Transport one = openByName(AeronTransportFactory.UDP, CLUSTER_ID, 1, options);
        final Transport two = openByName(AeronTransportFactory.UDP, CLUSTER_ID, 2, options);

        awaitHeard(one, two);
        assertEquals(1, driverThreads());
    }

    @Test
    void theErrorNamesTheKeyOfAMissingDriver() {
        final String refusal = refusal(AeronTransportFactory.IPC, 1,
                Map.of("aeron.directory", "/nowhere/at-all"));

        assertTrue(refusal.startsWith("no Aeron media driver is running in /nowhere/at-all"
                + " (transport.aeron.directory)"), refusal);
    }

    @Test
    @ExpectsAeronErrors
    void theErrorNamesThePortInUseItsMemberAndWhatToDo() throws Exception {
        final String address = members.get(1).address();
        final int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        try (DatagramSocket taken = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            assertTrue(taken.isBound());
            final String refusal = refusal(AeronTransportFactory.UDP, 2, Map.of());

            assertEquals("cannot listen on member.2 = 127.0.0.1:" + port + ": Address already in"
                    + " use; stop the process that uses the port, or give member 2 a free port on"
                    + " this host; behind NAT, set transport.listen", refusal);
        }
        Await.until("nothing to be left behind", () -> driverThreads() == 0);
    }

    @Test
    void anInvalidAddressIsRejectedWithItsKey() {
        for (final String address : new String[] {"", "here", ":1", "h:", "h:0", "h:65536"}) {
            final TransportException refusal = assertThrows(TransportException.class,
                    () -> new MemberAddresses(KeylessSettings.of(AeronTransportFactory.UDP,
                            CLUSTER_ID, 1, List.of(new Peer(1, address)), Map.of())));
            assertTrue(refusal.getMessage().startsWith("member.1 = " + address + " must be"
                    + " host:port"),
                    refusal.getMessage());
        }
    }

    @Test
    void ipv6AddressesAreSupported() {
        final MemberAddresses endpoints = new MemberAddresses(KeylessSettings.of(
                AeronTransportFactory.UDP, CLUSTER_ID, 1, List.of(new Peer(1, "[::1]:9100")),
                Map.of()));

        assertEquals("aeron:udp?endpoint=[0:0:0:0:0:0:0:1]:9100", endpoints.channel(1).build());
    }

    @Test
    void aTermIsNoLongerThanTheLongestFrameNeeds() {
        assertEquals(1 << 20, term(4 << 10));
        assertEquals(4 << 20, term(256 << 10));
        assertEquals(16 << 20, term(Settings.BODY_MAX));
    }

    private static int term(final int longestBody) {
        return MemberTransportStartup.bulkTerm(KeylessSettings.of(AeronTransportFactory.UDP,
                CLUSTER_ID, 1, List.of(), Map.of(), longestBody));
    }

    @Test
    void aMemberMustBeAmongTheListedMembers() {
        final String refusal = refusal(AeronTransportFactory.UDP, 3, Map.of());

        assertTrue(refusal.startsWith("member 3 is not among the members"), refusal);
    }

    @Test
    void aMemberIsOpenOnADriverOnlyOnce() {
        final AeronDriver driver = kept(AeronDriver.invoked());
        open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 1).close();
        open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 1);

        final TransportException refusal = assertThrows(TransportException.class,
                () -> open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 1));
        assertTrue(refusal.getMessage().startsWith("member 1 of cluster 5 is already open"),
                refusal.getMessage());
    }

    @Test
    void clustersOnOneDriverAreSeparate() {
        final AeronDriver driver = kept(AeronDriver.invoked());
        final Transport one = open(driver, AeronTransportFactory.IPC, CLUSTER_ID, 1);
        final Transport two = open(driver, AeronTransportFactory.IPC, CLUSTER_ID, 2);
        final Transport strangeOne = open(driver, AeronTransportFactory.IPC, 6, 1);
        final Transport strangeTwo = open(driver, AeronTransportFactory.IPC, 6, 2);

        final int[] strangeFrames = new int[1];
        for (int i = 0; i < 100; i++) {
            awaitHeard(one, two);
            strangeOne.poll(DEAF, 10);
            strangeTwo.poll((buffer, offset, length) -> strangeFrames[0]++, 10);
        }
        assertEquals(0, strangeFrames[0]);
    }

    @Test
    @ExpectsAeronErrors
    void transportsFailWhenTheirEmbeddedDriverIsClosed() {
        final AeronDriver driver = kept(AeronDriver.embedded(YieldingIdleStrategy.INSTANCE));
        final Transport one = open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 1);
        one.poll(DEAF, 10);
        driver.close();

        final String reason = awaitDeath(one);
        assertTrue(reason.contains(driver.directory() + " was lost: it was closed"), reason);
    }

    /**
     * With few runs of the driver, the first reply was sent before its publication was connected.
     */
    @Test
    void aRequestSentAsSoonAsTheMemberIsConnectedGetsAReply() {
        final AeronDriver driver = kept(TestDrivers.invoked(Await.TIMEOUT.toNanos()));
        final Transport member = open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 1);
        final ClientTransport client = kept(new AeronTransportFactory(driver).openClient(
                KeylessSettings.of(AeronTransportFactory.UDP, CLUSTER_ID, 0, members, Map.of())));
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(CLUSTER_ID, 0, 0);
        final ClientReplies reply = ClientReplies.allocated();
        reply.speaker(CLUSTER_ID, 1, 1);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[8]);
        final boolean[] has = new boolean[2];            // request received, reply received
        Await.until("an answer", () -> {
            member.poll(DEAF, 10);
            member.pollClients((from, buffer, offset, length) ->
                    member.reply(from, reply, body, 0, 8), 10);
            has[0] = has[0] || client.connect(1) && client.send(1,
                    request.kind(ClientRequest.STATUS, 0).body(body, 0, 8), body, 0, 8);
            client.poll((buffer, offset, length) -> has[1] = true, 10);
            return has[1];
        });
        assertEquals(0, member.counters().lost());
    }

    /** Two clients with a thread each ran the driver at the same time. */
    @Test
    void anInvokedDriverServesTransportsOfSeveralThreads() throws Exception {
        final AeronDriver driver = kept(AeronDriver.invoked());
        final AtomicBoolean isOver = new AtomicBoolean();
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        final List<Thread> listeners = new ArrayList<>();
        final AtomicIntegerArray heard = new AtomicIntegerArray(3);
        for (int i = 0; i < heard.length(); i++) {       // opened while others are polled
            final int cluster = i + 1;
            final Transport speaker = open(driver, AeronTransportFactory.UDP, cluster, 1);
            final Transport listener = open(driver, AeronTransportFactory.UDP, cluster, 2);
            listeners.add(new Thread(() -> {
                final AppendReply word = AppendReply.allocated();
                while (!isOver.get()) {
                    speaker.send(2, word);
                    speaker.poll(DEAF, 10);
                    listener.poll((buffer, offset, length) ->
                            heard.incrementAndGet(cluster - 1), 10);
                }
            }));
            listeners.get(i).setUncaughtExceptionHandler((thread, thrown) -> failure.set(thrown));
            listeners.get(i).start();
        }
        try {
            Await.until("each thread to receive 1,000 messages", () -> failure.get() != null
                    || IntStream.range(0, heard.length()).allMatch(i -> heard.get(i) >= 1_000));
        } finally {
            isOver.set(true);
            for (final Thread listener : listeners) {
                listener.join();
            }
        }
        assertNull(failure.get());
    }

    @Test
    void closingAnEmbeddedDriverRemovesItsFiles() {
        final AeronDriver driver = AeronDriver.invoked();
        final Path directory = Path.of(driver.directory());
        assertTrue(Files.exists(directory));
        driver.close();

        assertFalse(Files.exists(directory));
    }

    @Test
    void garbageIsPassedOnAndDoesNoHarm() {
        final AeronDriver driver = kept(TestDrivers.invoked(Await.TIMEOUT.toNanos()));
        final Transport two = open(driver, AeronTransportFactory.UDP, CLUSTER_ID, 2);
        final Aeron stranger = kept(Aeron.connect(driver.handle().clientContext()));
        final ExclusivePublication noise = stranger.addExclusivePublication(
                "aeron:udp?endpoint=" + members.get(1).address(),
                StreamIds.streamId(CLUSTER_ID, 1, 2, StreamIds.CONTROL));
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[20_000]);
        final List<Integer> heard = new ArrayList<>();
        final int[] lengths = {0, 1, 31, 20_000};
        for (final int length : lengths) {
            Await.until("noise to be sent", () -> {
                two.poll((buffer, offset, heardLength) -> heard.add(heardLength), 10);
                return noise.offer(bytes, 0, length) > 0;
            });
        }
        Await.until("noise to be heard", () -> {
            two.poll((buffer, offset, heardLength) -> heard.add(heardLength), 10);
            return heard.size() == lengths.length;
        });
        assertEquals(List.of(0, 1, 31, 20_000), heard);
    }

    private <T extends AutoCloseable> T kept(final T resource) {
        toClose.push(resource);
        return resource;
    }

    private Transport open(final AeronDriver driver, final String name, final long clusterId,
            final int self) {
        return kept(new AeronTransportFactory(driver)
                .open(KeylessSettings.of(name, clusterId, self, members, Map.of())));
    }

    private Transport openByName(final String name, final long clusterId, final int self,
            final Map<String, String> options) {
        final TransportFactory found = ServiceLoader.load(TransportFactory.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(factory -> factory.names().contains(name))
                .findFirst().orElseThrow();
        return kept(found.open(KeylessSettings.of(name, clusterId, self, members, options)));
    }

    private String refusal(final String name, final int self, final Map<String, String> options) {
        return assertThrows(TransportException.class,
                () -> openByName(name, CLUSTER_ID, self, options)).getMessage();
    }

    private static String awaitDeath(final Transport transport) {
        return assertThrows(TransportException.class,
                () -> Await.until("the transport to be lost", () -> transport.poll(DEAF, 10) < 0))
                .getMessage();
    }

    private static long driverThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("quorate-aeron-"))
                .count();
    }
}
