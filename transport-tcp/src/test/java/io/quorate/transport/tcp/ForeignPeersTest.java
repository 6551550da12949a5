package io.quorate.transport.tcp;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.security.Keyring;
import io.quorate.transport.tcp.EchoNetwork.Client;
import io.quorate.transport.tcp.EchoNetwork.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member does with connections that are slow, mute, too many, or of another protocol. */
class ForeignPeersTest {
    private static final byte[] HELLO = "hello".getBytes(US_ASCII);

    private final EchoNetwork network = new EchoNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private static ByteBuffer greeting() {
        return ByteBuffer.allocate(64).order(LITTLE_ENDIAN).putInt(32)
                .put("QRTE".getBytes(US_ASCII)).putInt(1).putLong(EchoNetwork.CLUSTER)
                .put(new byte[16]);
    }

    private void assertExpelled(final Member member, final SocketChannel socket) {
        network.await("the end of the connection", () -> EchoNetwork.isClosed(socket));
        assertEquals(1, member.expelled());
        assertArrayEquals(HELLO, network.client().call(1, HELLO));
    }

    @Test
    void messagesWaitAQuarterOfASecondForAMemberThatCallsButCannotBeCalledBack()
            throws IOException {
        final TcpTransport transport = network.member(1).transport;
        final AppendReply message = AppendReply.allocated();
        final byte[] fromMember2 =
                greeting().put(9, (byte) Lane.CONTROL.code).putInt(20, 2).putInt(24, 1).array();
        network.stranger(1, fromMember2);
        network.await("a message that must wait", () -> !transport.send(2, message));
        final long lost = transport.counters().lost();

        network.pass(Duration.ofMillis(200));
        assertFalse(transport.send(2, message));
        network.pass(Duration.ofMillis(100));

        assertTrue(transport.send(2, message));
        assertEquals(lost + 1, transport.counters().lost());
    }

    @Test
    void anHttpRequestIsClosedAtOnceAndCounted() throws IOException {
        assertExpelled(network.member(1),
                network.stranger(1, "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII)));
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.FRAME_MAX + 1, Integer.MAX_VALUE, -1})
    void aFrameThatClaimsToBeHugeIsClosedAtOnceAndCounted(final int length) throws IOException {
        assertExpelled(network.member(1), network.stranger(1, greeting().putInt(length).array()));
    }

    @Test
    void zerosAreNoGreeting() throws IOException {
        assertExpelled(network.member(1), network.stranger(1, new byte[64]));
    }

    @Test
    void aConnectionThatNeverSpeaksIsClosedAfterFiveSeconds() throws IOException {
        final Member member = network.member(1);
        final SocketChannel mute = network.stranger(1, new byte[0]);

        network.pass(Duration.ofSeconds(4));
        assertEquals(0, member.expelled());
        network.pass(Duration.ofSeconds(2));

        assertExpelled(member, mute);
    }

    @Test
    void theHealthCheckOfABalancerIsNotCounted() throws IOException {
        final Member member = network.member(1);

        network.stranger(1, new byte[0]).close();
        network.pass(Duration.ofSeconds(6));

        assertEquals(0, member.expelled());
    }

    @Test
    void aClientThatNeverReadsIsClosedAndDelaysNoOther() {
        final Member member = network.member(1);
        final Client deaf = network.client();
        final Client other = network.client();
        deaf.call(1, HELLO);
        deaf.isReading = false;
        for (int i = 0; i < 24; i++) {
            deaf.send(1, new byte[1 << 20]);
        }

        assertArrayEquals(HELLO, other.call(1, HELLO));
        final Duration taken = network.passUntil("its end", () -> member.expelled() == 1);

        assertTrue(taken.toSeconds() >= 9, taken.toString());
        assertArrayEquals(HELLO, other.call(1, HELLO));
        assertEquals(0, other.transport.breaksOf(1));
    }

    @Test
    void muteConnectionsGiveWayToClientsAndMembers() throws IOException {
        final Member member = network.member(1, Keyring.OFF, Map.of(TcpSettings.MAX_CLIENTS, "1"));
        final List<SocketChannel> mute = new ArrayList<>();
        while (member.expelled() == 0) {
            mute.add(network.stranger(1, new byte[0]));
            network.pollAll();
        }

        assertArrayEquals(HELLO, network.client().call(1, HELLO));
        network.member(2);
        network.passUntil("the second member", () -> member.transport.isReachable(2));
        assertTrue(EchoNetwork.isClosed(mute.get(0)), "the oldest went first");
    }

    @Test
    void aClientAboveTheLimitIsRefusedUntilAnotherLeaves() {
        final Member member = network.member(1, Keyring.OFF, Map.of(TcpSettings.MAX_CLIENTS, "1"));
        final Client first = network.client();
        final Client second = network.client();
        first.call(1, HELLO);

        network.await("a refusal", () -> !second.transport.connect(1) && member.expelled() > 0);
        assertFalse(second.transport.connect(1));
        first.transport.close();

        network.passUntil("its turn", () -> second.transport.connect(1));
        assertArrayEquals(HELLO, second.call(1, HELLO));
    }

    @Test
    void randomBytesBehindAGreetingDisturbNoOtherClient() throws IOException {
        final Member member = network.member(1);
        final Client client = network.client();
        final Random random = new Random(57);
        for (int i = 0; i < 200; i++) {
            final byte[] bytes = greeting().putInt(0).array();
            bytes[random.nextInt(36)] = (byte) random.nextInt();
            bytes[39] = 1;                       // the next frame would be far too long
            final SocketChannel socket = network.stranger(1, bytes);
            network.pollAll();
            assertArrayEquals(HELLO, client.call(1, HELLO));
            socket.close();
        }

        assertTrue(member.expelled() > 0);
        assertEquals(0, client.transport.breaksOf(1));
    }

    @ParameterizedTest
    @CsvSource({"16384, 1048576, 17408, 16384", "16384, 4096, 2048, 1536", "16384, 1024, 512, 384"})
    void theLimitsLeaveDescriptorsForTheLog(final int maxClients, final int openFiles,
            final int connections, final int clients) {
        assertEquals(new PortLimits(connections, clients, 128 << 20),
                PortLimits.of(maxClients, openFiles, 1 << 30));
    }
}
