package io.quorate.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.transport.tcp.EchoNetwork.Client;
import io.quorate.transport.tcp.EchoNetwork.Member;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member stops reading from a client, or ends its connection, and loses nothing by that. */
class PausedClientsTest {
    private static final byte[] BODY = {1, 2, 3};

    private final EchoNetwork network = new EchoNetwork();
    private final Member member = network.member(1);
    private final Client client = network.client();
    private long number;

    @BeforeEach
    void connect() {
        client.call(1, BODY);
        number = member.lastClient;
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void aRequestWaitsUntilEachPauseHasEndedWhileOtherClientsAreServed() {
        member.transport.pauseClient(number, true);
        member.transport.pauseClient(number, true);
        client.send(1, BODY);
        assertArrayEquals(BODY, network.client().call(1, BODY));

        member.transport.pauseClient(number, false);
        network.pass(Duration.ofSeconds(1));
        assertNotEquals(number, member.lastClient);

        member.transport.pauseClient(number, false);
        assertArrayEquals(BODY, client.receive());
    }

    @Test
    void aConnectionEndsBehindTheRepliesThatWereAccepted() {
        final byte[] body = new byte[1 << 20];
        member.lastClient = 0;
        client.isReading = false;
        client.send(1, body);
        network.await("the request", () -> member.lastClient == number);

        member.transport.disconnectClient(number);
        client.send(1, BODY);
        client.isReading = true;

        assertArrayEquals(body, client.receive());
        network.await("the end", () -> client.transport.breaksOf(1) == 1);
    }
}
