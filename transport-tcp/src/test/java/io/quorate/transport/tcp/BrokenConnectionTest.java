package io.quorate.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.LogLines;
import io.quorate.internal.messages.AppendReply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.tcp.EchoNetwork.Client;
import io.quorate.transport.tcp.EchoNetwork.Member;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections that end or fall silent are opened again, and idle ones are left alone. */
class BrokenConnectionTest {
    private static final byte[] BODY = {1, 2, 3};

    private final EchoNetwork network = new EchoNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aClientReportsTheBreakAndConnectsToTheRestartedMember() {
        final Member member = network.member(1);
        final Client client = network.client();
        client.call(1, BODY);

        member.transport.close();
        network.await("the break", () -> client.transport.breaksOf(1) == 1);
        network.pass(Duration.ofMinutes(1));
        network.member(1);

        assertTrue(network.passUntil("a connection", () -> client.transport.connect(1))
                .toMillis() <= 1_200, "the back-off ends at a second");
        assertArrayEquals(BODY, client.call(1, BODY));
        assertEquals(1, client.transport.breaksOf(1));
    }

    @Test
    void aClientFollowsAMemberThatHasMovedFromWhereItNeverAnswered() {
        network.member(1);
        final Client client = network.client();
        client.transport.members(List.of(new Peer(1, network.peers.get(1).address())));
        assertFalse(client.transport.connect(1));

        client.transport.members(network.peers);

        assertArrayEquals(BODY, client.call(1, BODY));
        assertEquals(0, client.transport.breaksOf(1));
    }

    @Test
    void aClientGivesUpAConnectionThatIsSilentForThreeSeconds() {
        final Member member = network.member(1);
        final Client client = network.client();
        client.call(1, BODY);
        member.isPaused = true;

        client.send(1, BODY);
        network.pass(Duration.ofMillis(2_800));
        assertEquals(0, client.transport.breaksOf(1));
        network.pass(Duration.ofMillis(400));

        assertEquals(1, client.transport.breaksOf(1));
    }

    @Test
    void aClientTellsHowLongALongReplyHasBeenArriving() {
        network.member(1);
        final Client client = network.client();
        client.send(1, new byte[1_000_000]);

        network.await("a reply in pieces", () -> client.transport.arrivingNs(1) > 0);
        client.receive();

        assertEquals(0, client.transport.arrivingNs(1));
    }

    @Test
    void aMemberClosesAClientThatIsSilentForAMinute() {
        network.member(1);
        final Client client = network.client();
        client.call(1, BODY);

        network.pass(Duration.ofSeconds(59));
        assertEquals(0, client.transport.breaksOf(1));
        network.pass(Duration.ofSeconds(2));

        assertEquals(1, client.transport.breaksOf(1));
    }

    @Test
    void aMemberThatNeverReachesAnotherNamesThePortAndTheLikelyCause() {
        try (LogLines log = LogLines.of("io.quorate.transport.tcp")) {
            network.member(1);

            network.passUntil("a warning", () -> log.lines().stream().anyMatch(line ->
                    line.contains("member 2 at TCP") && line.contains("same transport and")));
        }
    }

    @Test
    void idleMembersKeepTheirConnections() {
        final Member one = network.member(1);
        final Member two = network.member(2);
        network.await("both directions", () -> one.transport.isReachable(2));

        network.pass(Duration.ofMinutes(2));

        assertTrue(one.transport.isReachable(2) && two.transport.isReachable(1));
        assertEquals(0,
                one.transport.counters().reconnects() + two.transport.counters().reconnects());
    }

    @Test
    void aPausedMemberIsUnreachableAndIsHeardAgainAfterwards() {
        final Member one = network.member(1);
        final Member two = network.member(2);
        network.await("both directions", () -> one.transport.isReachable(2));

        two.isPaused = true;
        network.pass(Duration.ofSeconds(4));
        assertFalse(one.transport.isReachable(2));
        network.pass(Duration.ofSeconds(30));
        two.isPaused = false;

        network.passUntil("a message", () -> one.transport.send(2, AppendReply.allocated())
                && two.transport.send(1, AppendReply.allocated()) && two.messages > 0
                && one.messages > 0);
    }
}
