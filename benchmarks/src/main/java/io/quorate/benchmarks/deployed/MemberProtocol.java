package io.quorate.benchmarks.deployed;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.benchmarks.load.StoreProtocol;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClientConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Speaks docs/reference/protocol.md for one client with a session, and with linearizable reads. It
 * is far cheaper than a {@code QuorateClient}, but it knows no keys and survives no failover.
 */
public final class MemberProtocol implements StoreProtocol {
    private static final int PREFIX = Integer.BYTES;
    private static final int BODY = PREFIX + ClientRequest.bodyOffset();
    private static final int GREETING = 32;
    private static final int GREETING_ANSWER = 7;
    private static final int LINEARIZABLE = 1;
    private static final int REPLY_HEAD = 2;             // of the store: its status, and a flag
    private static final int CONNECT_MS = 60_000;

    private final InetSocketAddress address;
    private final long clusterId;
    private final ClientRequest request = ClientRequest.allocated();
    private final ClientReplies replies = new ClientReplies();
    private final ClientReply reply = ClientReply.allocated();
    private long session;
    private long seq;

    private MemberProtocol(final InetSocketAddress address, final long clusterId) {
        this.address = address;
        this.clusterId = clusterId;
        request.speaker(clusterId, 0, 0);
    }

    /**
     * Returns so many clients of a cluster without shards.
     *
     * @param areSpread whether they take all members in turn; else all use the leader
     */
    public static List<MemberProtocol> of(final ProcessCluster cluster, final int count,
            final boolean areSpread) {
        final ClientConfig config = NodeConfig.loadCluster(cluster.remote().file());
        final TcpSettings tcp = TcpSettings.of(config.options());
        final List<InetSocketAddress> ports = cluster.remote().members().stream()
                .map(member -> Address.parse(tcp.addressOf(member.address())).resolve()).toList();
        final int leader = cluster.members().indexOf(cluster.awaitLeader());
        return IntStream.range(0, count).mapToObj(i -> new MemberProtocol(
                ports.get(areSpread ? i % ports.size() : leader), config.clusterId())).toList();
    }

    @Override
    public SocketChannel connect() throws IOException {
        final SocketChannel channel = SocketChannel.open(address);
        try {
            channel.socket().setSoTimeout(CONNECT_MS);
            greet(channel);
            openSession(channel);
            return channel;
        } catch (final EOFException e) {
            channel.close();
            throw new IOException(address + " has closed the connection", e);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private void greet(final SocketChannel channel) throws IOException {
        channel.write(ByteBuffer.allocate(PREFIX + GREETING).order(LITTLE_ENDIAN).putInt(GREETING)
                .put("QRTE".getBytes(StandardCharsets.US_ASCII)).putInt(1).putLong(clusterId)
                .clear());
        final int answer = readFrame(channel).getByte(PREFIX + GREETING_ANSWER);
        if (answer != 0) {
            throw new IOException(address + " has refused the greeting with answer " + answer
                    + "; see docs/reference/protocol.md");
        }
    }

    private void openSession(final SocketChannel channel) throws IOException {
        final UnsafeBuffer out = new UnsafeBuffer(new byte[BODY]);
        seal(out, ClientRequest.OPEN_SESSION, 0, 0);
        final long beganMs = System.currentTimeMillis();
        while (System.currentTimeMillis() - beganMs < CONNECT_MS) {
            channel.write(ByteBuffer.wrap(out.byteArray()));
            final UnsafeBuffer in = readFrame(channel);
            if (outcomeIn(in, 0) == Outcome.COMMITTED) {
                request.cluster(replies.clusterIdentity(), replies.isIdentityCommitted());
                session = reply.index();
                return;
            }
        }
        throw new IOException(address + " opens no session: " + Outcome.ofCode(reply.outcome()));
    }

    /** Waits for the next frame that is no pulse, and returns it with its prefix. */
    private static UnsafeBuffer readFrame(final SocketChannel channel) throws IOException {
        final DataInputStream stream = new DataInputStream(channel.socket().getInputStream());
        int length = 0;
        while (length == 0) {
            length = Integer.reverseBytes(stream.readInt());
        }
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[PREFIX + length]);
        frame.putInt(0, length, LITTLE_ENDIAN);
        stream.readFully(frame.byteArray(), PREFIX, length);
        return frame;
    }

    @Override
    public int put(final MutableDirectBuffer out, final DirectBuffer key,
            final DirectBuffer value) {
        seq++;
        request.session(session).seq(seq, seq);
        return seal(out, ClientRequest.COMMAND, 0, KeyValue.writePut(out, BODY, key, value));
    }

    @Override
    public int get(final MutableDirectBuffer out, final DirectBuffer key) {
        request.session(0).seq(0, 0);
        return seal(out, ClientRequest.READ, LINEARIZABLE, KeyValue.writeGet(out, BODY, key));
    }

    private int seal(final MutableDirectBuffer out, final int kind, final int level,
            final int bodyLength) {
        request.kind(kind, level).correlation(request.correlation() + 1)
                .body(out, BODY, bodyLength).seal(bodyLength);
        out.putInt(0, request.fixedLength() + bodyLength, LITTLE_ENDIAN);
        out.putBytes(PREFIX, request.buffer(), 0, request.fixedLength());
        return BODY + bodyLength;
    }

    @Override
    public Reply reply(final DirectBuffer in, final int length, final DirectBuffer value) {
        int at = 0;
        while (at + PREFIX <= length && in.getInt(at) == 0) {
            at += PREFIX;                                // a pulse
        }
        if (at + PREFIX > length || at + PREFIX + in.getInt(at, LITTLE_ENDIAN) > length) {
            return Reply.INCOMPLETE;
        }
        final Outcome outcome = outcomeIn(in, at);
        if (outcome == Outcome.BACK_PRESSURED || outcome == Outcome.OVERLOADED) {
            return Reply.BUSY;
        }
        if (outcome == Outcome.ANSWERED) {
            value.wrap(reply.buffer(), ClientReply.bodyOffset() + REPLY_HEAD,
                    reply.bodyLength() - REPLY_HEAD);
        } else if (outcome != Outcome.COMMITTED
                || reply.buffer().getByte(ClientReply.bodyOffset()) != 0) {
            throw new IllegalStateException(address + " has not executed a request during the"
                    + " measurement; its outcome was " + outcome + switch (outcome) {
                        case NOT_LEADER, INDETERMINATE -> ", so the leader has changed";
                        case TOO_LARGE -> ", so lower the payload or raise max-state";
                        default -> "";
                    });
        }
        return Reply.DONE;
    }

    private Outcome outcomeIn(final DirectBuffer in, final int at) {
        replies.wrap(in, at + PREFIX, in.getInt(at, LITTLE_ENDIAN));
        replies.read(replies.first(), 0, reply);
        return Outcome.ofCode(reply.outcome());
    }
}
