package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReplies;
import io.quorate.wire.ClientReply;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends messages with replies, and holds those that the transport refuses for now, as their
 * receiver reads more slowly than it is answered. They are copied, and sent again in each cycle, in
 * order. Their memory is limited, and one receiver may use as much as is still free: so one that
 * has stopped reading leaves room for the others. It allocates only when a message is refused.
 */
final class ReplyOutbox {
    /** The bytes that a member holds: a sixteenth of the largest heap, and 8 MiB or more. */
    static final long CAPACITY = Math.max(8 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final Transport transport;
    private final CounterValues counters;
    private final Long2ObjectHashMap<Queue> queues = new Long2ObjectHashMap<>();
    private long freeBytes;

    private record Held(long receiver, Message message, DirectBuffer body, int length) {
    }

    /** The messages to one receiver. */
    private static final class Queue {
        private final Deque<Held> messages = new ArrayDeque<>();
        private long bytes;
    }

    /** Creates one that holds bodies of up to {@code capacity} bytes in all. */
    ReplyOutbox(final Transport transport, final CounterValues counters,
            final long capacity) {
        this.transport = transport;
        this.counters = counters;
        freeBytes = capacity;
    }

    /** Sends or holds a message; if there is no room for that, counts its replies as lost. */
    void send(final long receiver, final Message message, final DirectBuffer body,
            final int length, final int replies) {
        final Queue known = queues.isEmpty() ? null : queues.get(receiver);
        if (known == null && offer(receiver, message, body, length)) {
            return;
        }
        if (length + (known == null ? 0 : known.bytes) > freeBytes) {
            counters.add(NodeCounter.REPLIES_LOST, replies);
            return;
        }
        final Message copy =
                RequesterIds.isClient(receiver) ? new ClientReplies() : new ClientReply();
        copy.wrap(copyOf(message.buffer(), message.fixedLength()), 0, message.fixedLength());
        final Queue queue = known == null ? new Queue() : known;
        queues.put(receiver, queue);
        queue.messages.add(new Held(receiver, copy, copyOf(body, length), length));
        queue.bytes += length;
        freeBytes -= length;
    }

    private static DirectBuffer copyOf(final DirectBuffer bytes, final int length) {
        final byte[] copy = new byte[length];
        bytes.getBytes(0, copy);
        return new UnsafeBuffer(copy);
    }

    private boolean offer(final long receiver, final Message message, final DirectBuffer body,
            final int length) {
        return RequesterIds.isClient(receiver) ? transport.reply(receiver, message, body, 0, length)
                : transport.send(RequesterIds.member(receiver), message, body, 0, length);
    }

    /** Sends as many held messages as the transport accepts now. Call it in each cycle. */
    void sendAgain() {
        if (!queues.isEmpty()) {
            queues.values().removeIf(this::drain);
        }
    }

    /** Sends one receiver's messages until one is refused; returns whether none is left. */
    private boolean drain(final Queue queue) {
        for (Held held = queue.messages.peek(); held != null; held = queue.messages.peek()) {
            if (!offer(held.receiver, held.message, held.body, held.length)) {
                return false;
            }
            queue.messages.remove();
            queue.bytes -= held.length;
            freeBytes += held.length;
        }
        return true;
    }
}
