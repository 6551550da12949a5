package io.quorate.internal.aeron.member;

import static io.quorate.transport.aeron.TestDrivers.handle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.quorate.Await;
import io.quorate.internal.aeron.driver.DriverSettings;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import io.quorate.wire.ClientRequest;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that close or are suspended, and publications for replies to them. */
@Timeout(240)
class ClientFacingEndpointTest {
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int LONG = 1_000_000;
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> members = FreePorts.members(1);
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[LONG]);
    private final ClientRequest request = ClientRequest.allocated();
    private final ClientReplies reply = ClientReplies.allocated();
    private AeronDriver ofMember;
    private AeronDriver ofClients;
    private Transport member;

    ClientFacingEndpointTest() {
        request.speaker(5, 0, 0);
        reply.speaker(5, 1, 1);
    }

    /** Starts the member, and drivers that end a connection after that silence. */
    private void start(final long silenceNs) {
        ofMember = TestDrivers.invoked(silenceNs);
        ofClients = TestDrivers.invoked(silenceNs);
        member = openMember();
    }

    @AfterEach
    void closeDrivers() {
        member.close();
        ofClients.close();
        ofMember.close();
    }

    private Transport openMember() {
        return new AeronTransportFactory(ofMember)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5, 1, members, Map.of()));
    }

    private ClientTransport connect() {
        return new AeronTransportFactory(ofClients)
                .openClient(KeylessSettings.of(AeronTransportFactory.UDP, 5, 0, members, Map.of()));
    }

    private void pollMember() {
        member.poll(DEAF, 10);
        member.pollClients((from, buffer, offset, length) ->
                member.reply(from, reply, body, 0, 8), 10);
    }

    private void awaitAnswer(final ClientTransport client) {
        awaitAnswer(client, 8);
    }

    private void awaitAnswer(final ClientTransport client, final int bytes) {
        request.kind(ClientRequest.STATUS, 0).body(body, 0, bytes);
        final int[] answers = new int[1];
        Await.until("an answer", () -> {
            client.send(1, request, body, 0, bytes);
            client.poll((buffer, offset, length) -> answers[0]++, 10);
            pollMember();
            return answers[0] > 0;
        });
    }

    private void awaitAnswerToOne(final ClientTransport client) {
        request.kind(ClientRequest.STATUS, 0).body(body, 0, 8);
        final int[] answers = new int[1];
        final Transport.FrameHandler counting = (buffer, offset, length) -> answers[0]++;
        Await.until("the request to be taken", () -> {
            client.poll(counting, 10);
            pollMember();
            return client.send(1, request, body, 0, 8);
        });
        Await.until("its answer", () -> {
            client.poll(counting, 10);
            pollMember();
            return answers[0] > 0;
        });
    }

    /** The member's publications, each a file there; without peers, each is to a client. */
    private int waysToClients() {
        return new File(ofMember.directory(), "publications").list().length;
    }

    private static int streamsTo(final AeronDriver driver) {
        return new File(driver.directory(), "images").list().length;
    }

    private void awaitNoWays() {
        Await.until("the ways to clients to be closed", () -> {
            pollMember();
            return waysToClients() == 0;
        });
    }

    @Test
    void publicationsToClosedClientsAreClosed() {
        start(SILENCE_NS);
        for (int visit = 0; visit < 5; visit++) {
            try (ClientTransport client = connect()) {
                awaitAnswer(client);
            }
        }
        awaitNoWays();
    }

    @Test
    void aClientThatWasSuspendedGetsRepliesAgain() {
        start(SILENCE_NS);
        try (ClientTransport client = connect()) {
            Await.until("one way to the client", () -> {   // one that a pause has ended lingers
                awaitAnswer(client);
                return waysToClients() == 1;
            });
            awaitNoWays();                       // the client and its driver do not run meanwhile

            awaitAnswer(client);
        }
    }

    /** That request is not lost on a connection which the member has closed. */
    @Test
    void theFirstRequestAfterASuspensionIsAnswered() {
        start(SILENCE_NS);
        try (ClientTransport client = connect()) {
            awaitAnswer(client);
            final long suspendedNs = System.nanoTime();
            Await.until("the client to be given up", () -> {
                pollMember();
                return waysToClients() == 0
                        && System.nanoTime() - suspendedNs > DriverSettings.SILENCE_NS;
            });
            final long lostBefore = member.counters().lost();
            awaitAnswerToOne(client);
            assertEquals(lostBefore, member.counters().lost());
        }
    }

    /** Its publication is connected by itself then, while the way for replies is not. */
    @Test
    void theFirstRequestToAMemberThatHasRestartedIsAnswered() {
        start(SILENCE_NS);
        try (ClientTransport client = connect()) {
            awaitAnswer(client);
            member.close();
            Await.until("requests to count as sent though they are lost", () -> {
                client.poll(DEAF, 10);
                return client.send(1, request, body, 0, 8);
            });
            ofMember.close();
            ofMember = TestDrivers.invoked(SILENCE_NS);
            member = openMember();
            Await.until("requests, but no replies, to have a way", () -> {
                client.poll(DEAF, 10);
                pollMember();
                return streamsTo(ofMember) == 1 && streamsTo(ofClients) == 0;
            });
            awaitAnswerToOne(client);
        }
    }

    /** Its first publication has short terms, as each client takes room at the member. */
    @Test
    void aClientWhoseRequestsGetLongerGetsReplies() {
        start(Await.TIMEOUT.toNanos());
        try (ClientTransport client = connect()) {
            awaitAnswer(client);
            awaitAnswer(client, LONG / 5);
            awaitAnswer(client, LONG);
            awaitAnswer(client);
        }
    }

    /** The reply to a request before a long one comes after that was sent. */
    @Test
    void repliesThatComeAfterALongerRequestAreReceived() {
        start(Await.TIMEOUT.toNanos());
        try (ClientTransport client = connect()) {
            awaitAnswer(client);
            final List<Long> asked = new ArrayList<>();
            Await.until("a request to arrive", () -> {
                request.kind(ClientRequest.STATUS, 0).body(body, 0, 8);
                client.send(1, request, body, 0, 8);
                client.poll(DEAF, 10);
                member.poll(DEAF, 10);
                member.pollClients((from, buffer, offset, length) -> asked.add(from), 10);
                return !asked.isEmpty();
            });
            awaitAnswer(client, LONG);

            final long lostBefore = member.counters().lost();
            final int[] answers = new int[1];
            Await.until("the late answer to be sent", () ->
                    member.reply(asked.get(0), reply, body, 0, 16));
            Await.until("the late answer", () -> {
                member.poll(DEAF, 10);
                client.poll((buffer, offset, length) ->
                        answers[0] += length == reply.fixedLength() + 16 ? 1 : 0, 10);
                return answers[0] > 0;
            });
            assertEquals(lostBefore, member.counters().lost());
        }
    }

    /** Without a free counter no stream can be created, not even to another member. */
    @Test
    void aDriverHasCountersForTheMaximumOfClients() {
        start(Await.TIMEOUT.toNanos());
        try (Aeron observer = Aeron.connect(handle(ofMember).clientContext());
                ClientTransport client = connect()) {
            final CountersReader counters = observer.countersReader();
            final int before = count(counters);
            awaitAnswer(client);
            final int ofClient = count(counters) - before;

            assertTrue(ofClient > 0);
            final int needed = before + ClientFacingEndpoint.CLIENTS_MAX * ofClient;
            assertTrue(needed < counters.maxCounterId() * 3 / 4, needed + " counters");
        }
    }

    private static int count(final CountersReader counters) {
        final int[] count = new int[1];
        counters.forEach((counterId, label) -> count[0]++);
        return count[0];
    }
}
