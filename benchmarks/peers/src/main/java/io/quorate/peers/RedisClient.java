package io.quorate.peers;

import io.quorate.peers.adapter.KeyValueClient;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.agrona.CloseHelper;

/**
 * A connection to Redis with any number of requests under way. One of its threads writes all that
 * wait with one system call, as Redis's own clients do. Another reads the answers, which come in
 * the order of the requests.
 */
final class RedisClient implements KeyValueClient {
    private static final byte[] LINE_END = {'\r', '\n'};

    private final Queue<CompletableFuture<byte[]>> waiting = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<byte[][]> unsent = new LinkedBlockingQueue<>();
    private final Thread writer = new Thread(this::writeRequests, "redis-writer");
    private final Socket socket;
    private final OutputStream out;

    RedisClient(final InetSocketAddress address) {
        try {
            socket = new Socket(address.getAddress(), address.getPort());
            socket.setTcpNoDelay(true);
            out = new BufferedOutputStream(socket.getOutputStream());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot connect to Redis at " + address, e);
        }
        final Thread reader = new Thread(this::readAnswers, "redis-reader");
        for (final Thread thread : List.of(writer, reader)) {
            thread.setDaemon(true);
            thread.start();
        }
    }

    @Override
    public CompletableFuture<?> update(final String key, final byte[] value) {
        return send(utf8("SET"), utf8(key), value);
    }

    @Override
    public CompletableFuture<byte[]> read(final String key) {
        return send(utf8("GET"), utf8(key));
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private CompletableFuture<byte[]> send(final byte[]... arguments) {
        final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        waiting.add(answer);
        unsent.add(arguments);
        return answer;
    }

    private void writeRequests() {
        try {
            while (true) {
                final byte[][] arguments = unsent.take();
                line(utf8("*" + arguments.length));
                for (final byte[] argument : arguments) {
                    line(utf8("$" + argument.length));
                    line(argument);
                }
                if (unsent.isEmpty()) {
                    out.flush();
                }
            }
        } catch (final IOException e) {
            waiting.forEach(answer -> answer.completeExceptionally(e));
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void line(final byte[] bytes) throws IOException {
        out.write(bytes);
        out.write(LINE_END);
    }

    private void readAnswers() {
        try {
            final DataInputStream in =
                    new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            while (true) {
                final byte[] value = readAnswer(in);
                waiting.remove().complete(value);
            }
        } catch (final IOException e) {
            waiting.forEach(answer -> answer.completeExceptionally(e));
        }
    }

    /** Returns the value of an answer; it is empty for an update, and for a missing key. */
    private static byte[] readAnswer(final DataInputStream in) throws IOException {
        final StringBuilder head = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            head.append((char) next);
        }
        final String rest = head.substring(1).strip();
        if (head.charAt(0) == '-') {
            throw new IOException("Redis has refused a request: " + rest);
        }
        if (head.charAt(0) != '$' || rest.equals("-1")) {
            return new byte[0];
        }
        final byte[] value = new byte[Integer.parseInt(rest)];
        in.readFully(value);
        in.skipNBytes(LINE_END.length);
        return value;
    }

    @Override
    public void close() {
        writer.interrupt();
        CloseHelper.quietClose(socket);
    }
}
