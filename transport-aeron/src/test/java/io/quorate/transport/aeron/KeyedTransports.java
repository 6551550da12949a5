package io.quorate.transport.aeron;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The transports of two members and of clients, on one invoked driver and the test's thread. They
 * exchange texts. A member answers a client's text with the name of its key and that text.
 */
public final class KeyedTransports implements AutoCloseable {
    static final long CLUSTER = 77;

    final AeronDriver driver = TestDrivers.invoked(AeronContract.SILENCE_NS);
    final List<Peer> peers = new ArrayList<>(FreePorts.members(2));
    /** What members have received of each other, and of clients. */
    final List<String> received = new ArrayList<>();
    public final List<String> requests = new ArrayList<>();
    public final List<String> replies = new ArrayList<>();
    private final Map<Integer, Transport> members = new TreeMap<>();
    private final List<ClientTransport> clients = new ArrayList<>();
    private final ClientRequest request = ClientRequest.allocated();
    private final ClientReply reply = ClientReply.allocated();
    private int texts;

    /** Starts a member, or starts it again. */
    public Transport member(final int id, final Keyring keyring) {
        if (members.containsKey(id)) {
            members.remove(id).close();
        }
        members.put(id, new AeronTransportFactory(driver).open(settings(id, keyring)));
        return members.get(id);
    }

    public ClientTransport client(final Keyring keyring) {
        clients.add(new AeronTransportFactory(driver).openClient(settings(0, keyring)));
        return clients.getLast();
    }

    private Settings settings(final int self, final Keyring keyring) {
        return new Settings(AeronTransportFactory.UDP, CLUSTER, self, List.copyOf(peers), Map.of(),
                1 << 16, keyring);
    }

    /** Sends a text between members, in a message that names {@code sender}. */
    boolean send(final int from, final int sender, final String text) {
        final UnsafeBuffer body = new UnsafeBuffer(text.getBytes(US_ASCII));
        request.speaker(CLUSTER, sender, 1);
        return members.get(from).send(3 - from, request, body, 0, body.capacity());
    }

    /** Sends a text of a client to member 1. */
    public boolean send(final ClientTransport client, final String text) {
        final UnsafeBuffer body = new UnsafeBuffer(text.getBytes(US_ASCII));
        request.speaker(CLUSTER, 0, 0);
        request.kind(ClientRequest.COMMAND, 0).body(body, 0, body.capacity());
        return client.send(1, request, body, 0, body.capacity());
    }

    /** Waits until each member gets through to the other. */
    void awaitExchange() {
        final String text = " " + ++texts;
        await("the members to exchange texts", () -> {
            send(1, 1, "one" + text);
            send(2, 2, "two" + text);
            return received.contains("one" + text) && received.contains("two" + text);
        });
    }

    /** Waits until member 1 answers a client, and knows it by that name. */
    public void awaitServed(final ClientTransport client, final String name) {
        final String text = "call " + ++texts;
        await(name + " to be served", () -> {
            send(client, text);
            return replies.contains(name + ": " + text);
        });
    }

    public void await(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - startNs < Await.TIMEOUT.toNanos(), "no " + what);
            for (int i = 0; i < 5; i++) {
                poll();
                LockSupport.parkNanos(100_000);          // handshakes need the processor
            }
        }
    }

    private void poll() {
        members.forEach((id, member) -> {
            member.poll((frame, at, length) -> received.add(textOf(request, frame, at, length)),
                    100);
            member.pollClients((client, frame, at, length) ->
                    answer(id, client, textOf(request, frame, at, length)), 100);
        });
        clients.forEach(client -> client
                .poll((frame, at, length) -> replies.add(textOf(reply, frame, at, length)), 100));
    }

    private void answer(final int id, final long client, final String text) {
        final TrustedKey key = members.get(id).clientKey(client);
        final UnsafeBuffer body = new UnsafeBuffer(
                ((key == null ? "nobody" : key.name()) + ": " + text).getBytes(US_ASCII));
        requests.add(text);
        reply.speaker(CLUSTER, id, 1);
        members.get(id).reply(client, reply, body, 0, body.capacity());
    }

    private static String textOf(final Message type, final DirectBuffer frame, final int offset,
            final int length) {
        return frame.getStringWithoutLengthAscii(offset + type.fixedLength(),
                Math.max(0, length - type.fixedLength()));
    }

    @Override
    public void close() {
        clients.forEach(ClientTransport::close);
        members.values().forEach(Transport::close);
        driver.close();
    }
}
