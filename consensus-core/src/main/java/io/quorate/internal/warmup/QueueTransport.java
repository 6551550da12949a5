package io.quorate.internal.warmup;

import io.quorate.internal.messages.ClientReplies;
import io.quorate.port.ClientHandler;
import io.quorate.port.InMemoryTransport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.ClientReply;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Connects the members of a warm-up by queues of copied frames. One thread runs all of them. */
final class QueueTransport extends InMemoryTransport {
    private static final int FRAME_CAPACITY = 4096;
    private static final long CLIENT = 1;

    private final List<QueueTransport> network;                  // member 1 first
    private final Queue<DirectBuffer> messages = new ArrayDeque<>();
    private final Queue<DirectBuffer> requests = new ArrayDeque<>();
    private final Queue<DirectBuffer> replies = new ArrayDeque<>();
    private final ClientReplies batch = new ClientReplies();
    private final TransportCounters counters = new TransportCounters();

    QueueTransport(final List<QueueTransport> network) {
        this.network = network;
    }

    /** Queues a client's request for this member. */
    void addRequest(final Message request, final DirectBuffer body, final int length) {
        requests.add(frame(request, body, 0, length));
    }

    /** Reads the next reply to a call, and drops those to polls; false if there is none. */
    boolean pollReply(final ClientReply reply) {
        for (DirectBuffer frame = replies.poll(); frame != null; frame = replies.poll()) {
            batch.wrap(frame, 0, frame.capacity());
            for (int at = batch.first(); batch.has(at); at = batch.next(at)) {
                batch.read(at, 0, reply);
                if (reply.correlation() >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private static DirectBuffer frame(final Message message, final DirectBuffer body,
            final int offset, final int length) {
        message.seal(length);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[message.fixedLength() + length]);
        frame.putBytes(0, message.buffer(), 0, message.fixedLength());
        frame.putBytes(message.fixedLength(), body, offset, length);
        return frame;
    }

    @Override
    public boolean send(final int to, final Message message) {
        return send(to, message, message.buffer(), 0, 0);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return network.get(to - 1).messages.add(frame(message, body, offset, length));
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return replies.add(frame(message, body, offset, length));
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        return drain(messages, handler);
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        return drain(requests, (frame, at, length) -> handler.onFrame(CLIENT, frame, at, length));
    }

    private static int drain(final Queue<DirectBuffer> frames, final FrameHandler handler) {
        final int count = frames.size();
        for (int i = 0; i < count; i++) {
            final DirectBuffer frame = frames.remove();
            handler.onFrame(frame, 0, frame.capacity());
        }
        return count;
    }

    @Override
    public int frameCapacity() {
        return FRAME_CAPACITY;
    }

    @Override
    public void peers(final List<Peer> peers) {
        // the members never change
    }

    @Override
    public TransportCounters counters() {
        return counters;
    }

    @Override
    public void close() {
        // queues need no closing
    }
}
