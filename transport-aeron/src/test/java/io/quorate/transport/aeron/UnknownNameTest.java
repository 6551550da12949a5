package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Await;
import io.quorate.internal.aeron.client.ClientTransportStartup;
import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.aeron.driver.DriverConnection.DriverLease;
import io.quorate.internal.aeron.member.MemberTransportStartup;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.wire.ClientRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Members whose host name is unknown or has a new address; the others go on meanwhile. */
@Timeout(240)
class UnknownNameTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private static final List<Peer> NUMBERS = FreePorts.members(3);

    private final Map<String, String> names = new ConcurrentHashMap<>(Map.of(
            "alpha", "127.0.0.1", "beta", "127.0.0.1"));
    private final List<Peer> members = List.of(named(0, "alpha"), named(1, "beta"),
            named(2, "gamma"));
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();
    private final AeronDriver driver = TestDrivers.invoked(AeronContract.SILENCE_NS);

    private static Peer named(final int index, final String host) {
        final String address = NUMBERS.get(index).address();
        return new Peer(index + 1, host + address.substring(address.indexOf(':')));
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!toClose.isEmpty()) {
            toClose.pop().close();
        }
        driver.close();
    }

    private InetAddress find(final String host) throws UnknownHostException {
        final String number = names.get(host);
        if (number == null) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByName(number);
    }

    private Settings settings(final int self) {
        return KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, Map.of());
    }

    private DriverLease lease() {
        return new DriverLease(driver.handle(), () -> {});
    }

    private Transport open(final int self) {
        final TransportCounters counters = new TransportCounters();
        final AeronTransport opened = new AeronTransport(new ConnectionReopener<>(() ->
                new MemberTransportStartup(settings(self), AeronOptions.parse(Map.of()),
                new MemberAddresses(settings(self), this::find), lease(), counters).open(),
                0, new AeronErrors("member " + self), SystemNanoClock.INSTANCE), counters);
        toClose.push(opened);
        return opened;
    }

    private ClientTransport connect() {
        final AeronClientTransport client = new AeronClientTransport(new ConnectionReopener<>(() ->
                new ClientTransportStartup(settings(0), AeronOptions.parse(Map.of()),
                new MemberAddresses(settings(0), this::find), lease()).open(),
                0, new AeronErrors("a client"), SystemNanoClock.INSTANCE));
        toClose.push(client);
        return client;
    }

    private void awaitHeard(final Transport speaker, final int to, final Transport listener) {
        final AppendReply word = AppendReply.allocated();
        final int[] heard = new int[1];
        Await.until("member " + to + " to be reached", () -> {
            speaker.send(to, word);
            speaker.poll(DEAF, 10);
            listener.poll((buffer, offset, length) -> heard[0]++, 10);
            return heard[0] > 0;
        });
    }

    @Test
    @ExpectsAeronErrors
    void membersStartWithAnUnknownHostAndConnectOnceItIsKnown() {
        final Transport one = open(1);
        final Transport two = open(2);
        awaitHeard(one, 2, two);
        final String told = "member 1 of cluster 5: member.3 = gamma:";
        Await.until("the look-up, on a thread of its own, to fail", () -> {
            one.poll(DEAF, 10);
            return NoAeronErrors.lines().stream().anyMatch(line -> line.startsWith(told));
        });
        assertEquals(1, NoAeronErrors.lines().stream()
                .filter(line -> line.startsWith(told)).count());

        names.put("gamma", "127.0.0.1");
        awaitHeard(one, 3, open(3));
    }

    @Test
    @ExpectsAeronErrors
    void aClientWorksThoughOneHostIsUnknown() {
        final Transport one = open(1);
        final ClientTransport client = connect();
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(5, 0, 0);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[8]);
        final int[] heard = new int[1];
        Await.until("a request to arrive", () -> {
            client.send(1, request.kind(ClientRequest.STATUS, 0).body(body, 0, 8), body, 0, 8);
            client.poll(DEAF, 10);
            one.poll(DEAF, 10);
            one.pollClients((from, buffer, offset, length) -> heard[0]++, 10);
            return heard[0] > 0;
        });
    }

    /** As on a container platform. Only Linux has all of 127.0.0.0/8 on the local host. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aMemberThatRestartsAtAnotherIpAddressIsFound() throws Exception {
        names.put("gamma", "127.0.0.1");
        final Transport one = open(1);
        try (Transport three = open(3)) {
            awaitHeard(one, 3, three);
        }
        names.put("gamma", "127.0.0.2");
        awaitHeard(one, 3, open(3));
    }

    @Test
    void aMemberWithAnUnknownOwnHostIsRejectedWithItsKey() {
        final TransportException refusal = assertThrows(TransportException.class,
                () -> new MemberAddresses(settings(3), this::find));

        assertEquals("member.3 = " + members.get(2).address() + " names a host that cannot be"
                + " resolved; correct the name, or check DNS", refusal.getMessage());
    }
}
