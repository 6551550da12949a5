package io.quorate.server;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * A connection that follows docs/reference/protocol.md byte by byte, and uses no code of Quorate.
 */
@SuppressWarnings("ByteBufferBackingArray")      // each buffer here is a whole array
final class RawClient implements AutoCloseable {
    static final int OPEN = 1;
    static final int COMMAND = 2;
    static final int READ = 3;
    static final int KEEP_ALIVE = 4;
    static final int CLOSE = 5;

    /** The identity that requests name. */
    long identity;
    /** The newest message of replies. */
    ByteBuffer message;
    private final long clusterId;
    private final Socket socket;
    private final DataInputStream in;
    private final Deque<Answer> answers = new ArrayDeque<>();

    record Answer(int outcome, int leader, long correlation, long index, ByteBuffer body) {
        /** The status of the store's reply, followed by its value if it has one. */
        String stored() {
            return body.get(0) + (body.get(1) == 1
                    ? " " + new String(body.array(), 2, body.capacity() - 2, UTF_8) : "");
        }
    }

    RawClient(final int port, final long clusterId) throws IOException {
        this.clusterId = clusterId;
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(120_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    static ByteBuffer bytes(final int length) {
        return ByteBuffer.allocate(length).order(LITTLE_ENDIAN);
    }

    /** A request to the store of {@code quorate node}; a null {@code expected} expects no key. */
    static byte[] store(final int operation, final String key, final String value,
            final String expected) {
        final byte[] texts = (key + value + (expected == null ? "" : expected)).getBytes(UTF_8);
        return bytes(12 + texts.length).put((byte) operation).put((byte) (expected == null ? 1 : 0))
                .putShort((short) key.length()).putInt(value.length())
                .putInt(expected == null ? 0 : expected.length()).put(texts).array();
    }

    /** Returns the member's greeting. */
    ByteBuffer greet(final int version, final int member) throws IOException {
        sendFrame(bytes(32).put("QRTE".getBytes(UTF_8)).put((byte) version).putLong(8, clusterId)
                .putInt(20, member).array());
        return nextFrame();
    }

    void sendFrame(final byte[] frame) throws IOException {
        sendBytes(bytes(4 + frame.length).putInt(frame.length).put(frame).array());
    }

    void sendBytes(final byte[] raw) throws IOException {
        socket.getOutputStream().write(raw);
    }

    /** Returns the next frame, which may be a pulse. */
    ByteBuffer anyFrame() throws IOException {
        final ByteBuffer frame = bytes(Integer.reverseBytes(in.readInt()));
        in.readFully(frame.array());
        return frame;
    }

    private ByteBuffer nextFrame() throws IOException {
        ByteBuffer frame = anyFrame();
        while (frame.capacity() == 0) {
            frame = anyFrame();
        }
        return frame;
    }

    byte[] request(final int kind, final int level, final long correlation, final long session,
            final long seq, final long firstOpen, final byte[] body) {
        final ByteBuffer request = bytes(96 + body.length).putInt(96 + body.length).put((byte) 4)
                .put((byte) 10).put(8, (byte) 4).put(9, (byte) (identity == 0 ? 0 : 1))
                .putLong(24, clusterId).putLong(32, identity).putInt(48, kind).putInt(52, level)
                .putLong(56, correlation).putLong(64, session).putLong(72, seq)
                .putLong(80, firstOpen).put(96, body);
        request.putInt(88, checksum(request, 96, request.capacity()));
        return request.putInt(20, checksum(request, 0, 20, 24, 96)).array();
    }

    /** Of the ranges between those pairs of offsets. */
    private static int checksum(final ByteBuffer of, final int... bounds) {
        final CRC32C crc = new CRC32C();
        for (int i = 0; i < bounds.length; i += 2) {
            crc.update(of.array(), bounds[i], bounds[i + 1] - bounds[i]);
        }
        return (int) crc.getValue();
    }

    /** Returns the next reply, and checks the message that carries it. */
    Answer receive() throws IOException {
        if (answers.isEmpty()) {
            message = nextFrame();
            assertEquals(List.of(message.capacity(), 14, checksum(message, 0, 20, 24, 48),
                    checksum(message, 48, message.capacity())),
                    List.of(message.getInt(0), (int) message.get(5), message.getInt(20),
                            message.getInt(40)));
            int at = 48;
            while (at < message.capacity()) {
                at = readRecord(at);
            }
        }
        return answers.remove();
    }

    private int readRecord(final int record) {
        final int length = message.getInt(record + 24);
        int at = record + 32;
        for (int nth = 0; nth <= message.getInt(record + 28); nth++) {
            answers.add(new Answer(message.getInt(record), message.getInt(record + 4),
                    message.getLong(record + 8) + nth, message.getLong(record + 16) + nth,
                    bytes(length).put(0, message.array(), at, length)));
            at += (length + 7) / 8 * 8;
        }
        return at;
    }

    /** Sends a request, and repeats it for as long as the page says that another attempt helps. */
    Answer call(final int kind, final int level, final long session, final long seq,
            final long firstOpen, final byte[] body) {
        final Answer[] last = {null};
        Eventually.until("a final reply", () -> {
            try {
                sendFrame(request(kind, level, 1, session, seq, firstOpen, body));
                last[0] = receive();
                return !Set.of(3, 4, 13).contains(last[0].outcome);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return last[0];
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
