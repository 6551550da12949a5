package io.quorate.benchmarks.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The connections of {@link IndependentClients}. A command goes to the client that has been idle
 * longest, as a put or a get of a random key. Each key belongs to one client, so a get must find
 * the number of the last put. One thread may offer while another one turns.
 */
final class StoreConnections implements LoadTarget {
    private static final int KEYS = 10_000;
    private static final int STATE_BYTES = 16 << 20;     // long values get fewer keys
    private static final long FIRST_KEY = 10_000_000;    // so that all have eight digits
    private static final long WAIT_MS = 100;

    private final List<Client> clients = new ArrayList<>();
    private final Queue<Client> idle;
    private final Selector selector;
    private final Consumer<SelectionKey> onReadable = this::receive;
    private final SplittableRandom random = new SplittableRandom(1);
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Long.BYTES]);
    private final UnsafeBuffer found = new UnsafeBuffer(0, 0);
    private final int keysEach;
    private final int readPercent;
    private LongConsumer listener;
    private long completed;

    StoreConnections(final List<? extends StoreProtocol> protocols, final int payload,
            final int readPercent) {
        this.readPercent = readPercent;
        keysEach = (Math.min(KEYS, STATE_BYTES / payload + 1) - 1) / protocols.size() + 1;
        idle = new OneToOneConcurrentArrayQueue<>(protocols.size());
        try {
            selector = Selector.open();
            for (final StoreProtocol protocol : protocols) {
                clients.add(new Client(protocol, payload));
            }
        } catch (final IOException e) {
            close();
            throw new UncheckedIOException("only " + clients.size() + " of " + protocols.size()
                    + " clients could connect: " + e.getMessage(), e);
        }
        idle.addAll(clients);
    }

    int count() {
        return clients.size();
    }

    /** Sets what gets the number of each command that {@link #turn} finds answered. */
    void answerTo(final LongConsumer next) {
        listener = next;
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        final Client client = idle.poll();
        if (client != null) {
            client.ask(random.nextInt(keysEach), command.getLong(offset),
                    random.nextInt(100) < readPercent ? null : command);
        }
        return client != null;
    }

    /** Lets each client read the key that it has used last. All must be idle. */
    void readBack() {
        final long goal = completed + clients.size();
        final long beganNs = System.nanoTime();
        answerTo(number -> {});
        for (Client client = idle.poll(); client != null; client = idle.poll()) {
            client.ask(client.key, 0, null);
        }
        while (completed < goal) {
            turn();
            if (System.nanoTime() - beganNs > TimedLoadLoop.STALLED_NS) {
                throw new IllegalStateException("a read has had no answer for 60 s: " + this);
            }
        }
    }

    @Override
    public void turn() {
        try {
            selector.select(onReadable, WAIT_MS);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void receive(final SelectionKey key) {
        ((Client) key.attachment()).receive();
    }

    @Override
    public long completed() {
        return completed;
    }

    @Override
    public void close() {
        clients.forEach(client -> CloseHelper.quietClose(client.channel));
        CloseHelper.quietClose(selector);
    }

    @Override
    public String toString() {
        return clients.size() + " independent clients";
    }

    private final class Client {
        private final StoreProtocol protocol;
        private final SocketChannel channel;
        private final UnsafeBuffer out;
        private final UnsafeBuffer in;
        private final long firstKey = FIRST_KEY + (long) clients.size() * keysEach;
        private final long[] stored = new long[keysEach];    // 0 until this client has put it
        private volatile long number;                        // written last, and read first
        private int key;
        private boolean isRead;
        private int requestLength;

        Client(final StoreProtocol protocol, final int payload) throws IOException {
            this.protocol = protocol;
            out = new UnsafeBuffer(ByteBuffer.allocateDirect(payload + StoreProtocol.OVERHEAD));
            in = new UnsafeBuffer(ByteBuffer.allocateDirect(payload + StoreProtocol.OVERHEAD));
            channel = protocol.connect();
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, this);
        }

        /** Sends a put of {@code value}, or a get if that is null. */
        void ask(final int ownKey, final long ofCommand, final DirectBuffer value) {
            key = ownKey;
            isRead = value == null;
            name.putNaturalLongAscii(0, firstKey + key);
            requestLength = isRead ? protocol.get(out, name) : protocol.put(out, name, value);
            number = ofCommand;
            send();
        }

        private void send() {
            final ByteBuffer request = out.byteBuffer().limit(requestLength).position(0);
            try {
                while (request.hasRemaining()) {
                    channel.write(request);
                }
            } catch (final IOException e) {
                throw broken(e);
            }
        }

        void receive() {
            final long answered = number;
            final ByteBuffer bytes = in.byteBuffer();
            try {
                if (channel.read(bytes) < 0) {
                    throw new IOException("the store has closed it");
                }
            } catch (final IOException e) {
                throw broken(e);
            }
            found.wrap(in, 0, 0);
            final StoreProtocol.Reply reply = protocol.reply(in, bytes.position(), found);
            if (reply != StoreProtocol.Reply.INCOMPLETE) {
                bytes.clear();
            }
            if (reply == StoreProtocol.Reply.BUSY) {
                send();
            } else if (reply == StoreProtocol.Reply.DONE) {
                onDone(answered);
            }
        }

        private void onDone(final long answered) {
            if (!isRead) {
                stored[key] = answered;
            } else if (stored[key] != 0
                    && (found.capacity() < Long.BYTES || found.getLong(0) != stored[key])) {
                throw new SafetyViolation("a put of key " + (firstKey + key) + " was acknowledged,"
                        + " but a later read did not return its value");
            }
            completed++;
            listener.accept(answered);
            idle.add(this);
        }

        private UncheckedIOException broken(final IOException e) {
            return new UncheckedIOException("a client's connection to "
                    + channel.socket().getRemoteSocketAddress() + " broke: " + e.getMessage(), e);
        }
    }
}
