package io.quorate.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import io.quorate.transport.tcp.EchoNetwork.Client;
import io.quorate.transport.tcp.EchoNetwork.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client reaches every member through the TCP port of one. */
class RelayTest {
    private static final byte[] BODY = {1, 2, 3};

    private final EchoNetwork network = new EchoNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void eachMemberAnswersThroughTheFirst() {
        List.of(1, 2, 3).forEach(network::member);
        final Client client = network.clientVia(network.tcpAddressOf(1), Keyring.OFF);

        for (int member = 1; member <= 3; member++) {
            assertArrayEquals(BODY, client.call(member, BODY));
            assertEquals(member, client.answeredBy);
        }
    }

    @Test
    void longFramesWaitForASlowReaderAndArriveWhole() {
        List.of(1, 2).forEach(network::member);
        final Client client = network.clientVia(network.tcpAddressOf(1), Keyring.OFF);
        client.call(2, BODY);
        final byte[] body = new byte[1 << 20];
        new Random(57).nextBytes(body);

        client.isReading = false;
        for (int i = 0; i < 30; i++) {
            client.send(2, body);
        }
        client.isReading = true;

        for (int i = 0; i < 30; i++) {
            assertArrayEquals(body, client.receive());
        }
    }

    @Test
    void theEndOfTheMemberEndsTheClientsConnectionButNotThatToTheRelay() {
        network.member(1);
        final Member far = network.member(2);
        final Client client = network.clientVia(network.tcpAddressOf(1), Keyring.OFF);
        client.call(1, BODY);
        client.call(2, BODY);

        far.transport.close();
        network.await("the break", () -> client.transport.breaksOf(2) == 1);
        network.pass(Duration.ofSeconds(5));

        assertFalse(client.transport.connect(2));
        assertEquals(0, client.transport.breaksOf(1));
    }

    @Test
    void aRelayDoesNotHideThatItsMemberIsSilent() {
        network.member(1);
        final Member far = network.member(2);
        final Client client = network.clientVia(network.tcpAddressOf(1), Keyring.OFF);
        client.call(2, BODY);
        far.isPaused = true;

        client.send(2, BODY);
        network.pass(Duration.ofSeconds(4));

        assertEquals(1, client.transport.breaksOf(2));
    }

    @Test
    void aClientLearnsWhoAnswersAtTheEntranceIfTheOnlyMemberItKnowsIsSilent() {
        network.member(1).isPaused = true;
        network.member(2);
        final Client client = network.clientVia(network.tcpAddressOf(2), Keyring.OFF);
        client.transport.members(network.peers.subList(0, 1));
        client.transport.connect(1);
        network.pollAll();

        network.pass(Duration.ofMillis(300));

        network.await("the name of member 2", () -> client.transport.unlistedMember() == 2);
    }

    @Test
    void theConnectionThatHasFoundThatMemberIsKeptForIt() {
        network.member(1).isPaused = true;
        final Member near = network.member(2);
        final Client client = network.clientVia(network.tcpAddressOf(2), Keyring.OFF);
        client.transport.connect(1);
        network.pollAll();
        network.pass(Duration.ofMillis(300));
        network.await("a link", () -> client.transport.isOpenTo(2));

        assertArrayEquals(BODY, client.call(2, BODY));
        assertEquals(MemberPort.FIRST_NUMBER + 2, near.lastClient, "its second connection");
    }

    @Test
    void theRouteToAMemberIsItsTcpPortOrTheEntrance() {
        assertEquals("TCP alpha:10001", network.client().transport.routeTo("alpha:9001"));
        assertEquals("TCP a:1 or b:2",
                network.clientVia("a:1,b:2", Keyring.OFF).transport.routeTo("alpha:9001"));
    }

    @Test
    void aRelayedClientThatHasNotAskedAnythingIsNoStranger() {
        final Member near = network.member(1);
        network.member(2);
        final Client client = network.clientVia(network.tcpAddressOf(1), Keyring.OFF);
        network.await("the connection", () -> client.transport.connect(2));

        network.pass(Duration.ofSeconds(40));

        assertEquals(0, near.expelled());
        assertEquals(0, client.transport.breaksOf(2));
    }

    @Test
    void theNextAddressIsTriedIfOneIsDown() {
        network.member(2);
        final Client client = network.clientVia(
                network.tcpAddressOf(2) + "," + network.tcpAddressOf(1), Keyring.OFF);

        network.passUntil("a connection", () -> client.transport.connect(2));

        assertArrayEquals(BODY, client.call(2, BODY));
    }

    @Test
    void theFarMemberSeesTheClientsOwnKeyAndTheRelaySeesNoRequest() {
        final ClusterKeys keys = new ClusterKeys();
        final Member near = network.member(1, keys.ofMember(1, SecurityMode.REQUIRED), Map.of());
        final Member far = network.member(2, keys.ofMember(2, SecurityMode.REQUIRED), Map.of());
        final Client client =
                network.clientVia(network.tcpAddressOf(1), keys.ofClient(SecurityMode.REQUIRED));

        assertArrayEquals(new byte[1 << 20], client.call(2, new byte[1 << 20]));
        network.pass(Duration.ofSeconds(40));

        assertEquals(ClusterKeys.CLIENT, far.lastKey.name());
        assertNull(near.lastKey);
        assertEquals(0, client.transport.breaksOf(2), "it has not timed out as a stranger");
    }
}
