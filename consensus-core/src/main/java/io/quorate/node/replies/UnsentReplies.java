package io.quorate.node.replies;

import java.util.ArrayDeque;
import java.util.Iterator;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replies that the transport has refused for now, as their receiver reads more slowly than it is
 * answered. They are copied, and sent again in each cycle, in order. Their memory is limited, and
 * one receiver may use as much as is still free: so one that has stopped reading leaves room for
 * the others. It allocates only when a reply is refused.
 */
public final class UnsentReplies {
    private static final long CAPACITY_MIN = 8 << 20;
    private static final int PART_OF_HEAP = 16;

    private final long capacity;
    private final Long2ObjectHashMap<Queue> queues = new Long2ObjectHashMap<>();
    private long bytes;

    /** Sends a reply. */
    @FunctionalInterface
    interface Sending {
        /** Sends a reply; returns false if the transport refuses it for now. */
        boolean send(DirectBuffer body);
    }

    private record Unsent(UnsafeBuffer body, Sending sending) {
    }

    /** The replies to one receiver. */
    private static final class Queue {
        private final ArrayDeque<Unsent> replies = new ArrayDeque<>();
        private long bytes;
    }

    /** Creates one that holds a sixteenth of the largest heap, and 8 MiB or more. */
    public UnsentReplies() {
        this(Math.max(CAPACITY_MIN, Runtime.getRuntime().maxMemory() / PART_OF_HEAP));
    }

    /** Creates one that holds up to that many bytes. */
    public UnsentReplies(final long capacity) {
        this.capacity = capacity;
    }

    /** Whether replies to that receiver are held, so that the next one must wait behind them. */
    boolean isHolding(final long receiver) {
        return !queues.isEmpty() && queues.containsKey(receiver);
    }

    /**
     * Copies a reply, to be sent in a later cycle.
     *
     * @return false if there is no room for it
     */
    boolean hold(final long receiver, final DirectBuffer body, final int length,
            final Sending sending) {
        final Queue known = queues.get(receiver);
        if (length + (known == null ? 0 : known.bytes) > capacity - bytes) {
            return false;
        }
        final Queue queue = known == null ? new Queue() : known;
        queues.put(receiver, queue);
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, body, 0, length);
        queue.replies.add(new Unsent(copy, sending));
        queue.bytes += length;
        bytes += length;
        return true;
    }

    /** Sends as many held replies as the transport accepts now. Call it in each cycle. */
    public void sendAgain() {
        if (queues.isEmpty()) {
            return;
        }
        for (final Iterator<Queue> each = queues.values().iterator(); each.hasNext();) {
            final Queue queue = each.next();
            while (!queue.replies.isEmpty()
                    && queue.replies.peek().sending.send(queue.replies.peek().body)) {
                final int length = queue.replies.remove().body.capacity();
                queue.bytes -= length;
                bytes -= length;
            }
            if (queue.replies.isEmpty()) {
                each.remove();
            }
        }
    }
}
