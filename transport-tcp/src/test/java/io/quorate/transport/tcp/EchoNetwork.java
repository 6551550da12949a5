package io.quorate.transport.tcp;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Members that echo each request, and their clients, on real sockets. All run on the test's thread,
 * and their clock moves only when the test lets it, so a busy machine causes no timeout.
 */
final class EchoNetwork implements AutoCloseable {
    static final long CLUSTER = 77;

    private static final Duration TICK = Duration.ofMillis(100);

    final List<Peer> peers = FreePorts.members(3);

    private final Map<Integer, Member> members = new HashMap<>();
    private final List<Client> clients = new ArrayList<>();
    private final List<AutoCloseable> others = new ArrayList<>();
    private long nowNs;

    /** A member's transport, and the replies that it has not taken yet. */
    final class Member {
        final TcpTransport transport;
        boolean isPaused;
        int messages;
        TrustedKey lastKey;
        long lastClient;

        private final ArrayDeque<Map.Entry<Long, DirectBuffer>> due = new ArrayDeque<>();
        private final ClientRequest echo = ClientRequest.allocated();

        Member(final Settings settings) {
            transport = new TcpTransport(settings, () -> nowNs);
            echo.speaker(CLUSTER, settings.self(), 1);
        }

        private void poll() {
            transport.poll((frame, offset, length) -> messages++, 100);
            transport.pollClients((client, frame, offset, length) -> {
                lastClient = client;
                lastKey = transport.clientKey(client);
                due.add(Map.entry(client, bodyOf(frame, offset, length)));
            }, 100);
            due.removeIf(reply -> transport.reply(reply.getKey(), echo, reply.getValue(), 0,
                    reply.getValue().capacity()));
            transport.flush();
        }

        long expelled() {
            return transport.counters().expelled();
        }
    }

    /** A client's transport, and what has come back. */
    final class Client {
        final TcpClientTransport transport;
        boolean isReading = true;
        int answeredBy;

        private final ArrayDeque<DirectBuffer> replies = new ArrayDeque<>();
        private final ClientRequest request = ClientRequest.allocated();

        Client(final Settings settings) {
            transport = new TcpClientTransport(settings, () -> nowNs);
        }

        private void poll() {
            transport.poll((frame, offset, length) -> {
                answeredBy = Message.senderOf(frame, offset);
                replies.add(bodyOf(frame, offset, length));
            }, isReading ? 100 : 0);
        }

        boolean offer(final int member, final byte[] body) {
            return transport.send(member, request, new UnsafeBuffer(body), 0, body.length);
        }

        void send(final int member, final byte[] body) {
            await("room for a request", () -> offer(member, body));
        }

        byte[] receive() {
            await("a reply", () -> !replies.isEmpty());
            return replies.remove().byteArray();
        }

        byte[] call(final int member, final byte[] body) {
            send(member, body);
            return receive();
        }
    }

    private static DirectBuffer bodyOf(final DirectBuffer frame, final int offset,
            final int length) {
        final byte[] body = new byte[length - ClientRequest.bodyOffset()];
        frame.getBytes(offset + ClientRequest.bodyOffset(), body);
        return new UnsafeBuffer(body);
    }

    Member member(final int id) {
        return member(id, Keyring.OFF, Map.of());
    }

    Member member(final int id, final Keyring keys, final Map<String, String> options) {
        members.put(id, new Member(settings(id, keys, options)));
        return members.get(id);
    }

    Client client() {
        return client(Keyring.OFF, Map.of());
    }

    Client clientVia(final String address, final Keyring keys) {
        return client(keys, Map.of(TcpSettings.CONNECT, address));
    }

    Client client(final Keyring keys, final Map<String, String> options) {
        clients.add(new Client(settings(0, keys, options)));
        return clients.getLast();
    }

    Settings settings(final int id, final Keyring keys, final Map<String, String> options) {
        return new Settings("tcp", CLUSTER, id, peers, options, Settings.BODY_MAX, keys);
    }

    String tcpAddressOf(final int id) {
        return TcpSettings.of(Map.of()).addressOf(peers.get(id - 1).address());
    }

    /** Opens a plain socket to a member's TCP port, and writes those bytes. */
    SocketChannel stranger(final int id, final byte[] bytes) throws IOException {
        final String address = tcpAddressOf(id);
        final SocketChannel socket = SocketChannel.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(address.substring(address.indexOf(':') + 1))));
        others.add(socket);
        socket.write(ByteBuffer.wrap(bytes));
        socket.configureBlocking(false);
        return socket;
    }

    static boolean isClosed(final SocketChannel socket) {
        try {
            return socket.read(ByteBuffer.allocate(1 << 10)) < 0;
        } catch (final IOException reset) {
            return true;
        }
    }

    void pollAll() {
        nowNs += 1_000;
        members.values().stream().filter(member -> !member.isPaused).forEach(Member::poll);
        clients.forEach(Client::poll);
    }

    /** Runs all until the condition holds. Their clock hardly moves. */
    void await(final String what, final BooleanSupplier holds) {
        Await.until(what, () -> {
            for (int i = 0; i < 100; i++) {
                if (holds.getAsBoolean()) {
                    return true;
                }
                pollAll();
            }
            return false;
        });
    }

    /** Lets time pass until the condition holds; returns how much that took. */
    Duration passUntil(final String what, final BooleanSupplier holds) {
        final long beganNs = nowNs;
        Await.until(what, () -> {
            pass(TICK);
            return holds.getAsBoolean();
        });
        return Duration.ofNanos(nowNs - beganNs);
    }

    void pass(final Duration time) {
        for (long leftNs = time.toNanos(); leftNs > 0; leftNs -= TICK.toNanos()) {
            nowNs += TICK.toNanos();
            for (int i = 0; i < 8; i++) {
                pollAll();
            }
        }
    }

    @Override
    public void close() {
        clients.forEach(client -> client.transport.close());
        members.values().forEach(member -> member.transport.close());
        CloseHelper.quietCloseAll(others);
    }
}
