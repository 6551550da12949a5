package io.quorate.internal.node.replies;

import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.node.NodeCounter;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReply;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends messages with replies, and keeps a <i>backlog</i> for each receiver that reads more slowly
 * than it is answered: the messages that the transport has refused, and the queries that wait until
 * those have left. So a client that does not read costs little memory and no work.
 *
 * <p><b>A request is answered, or its connection ends.</b> Once a backlog is long, the member stops
 * reading from that client. If the transport cannot do that, as with Aeron, it
 * {@linkplain #refusesWork refuses} the client's further work as overloaded. Replies to commands
 * that were accepted before may still exceed the memory. The client is then disconnected, so that
 * it asks again.
 *
 * <p>One receiver may use as much memory as it leaves free for the others. This class allocates
 * only while there is a backlog.
 */
public final class ReplyOutbox {
    /** The bytes that a member holds: a sixteenth of the largest heap, and 8 MiB or more. */
    static final long CAPACITY = Math.max(8 << 20, Runtime.getRuntime().maxMemory() / 16);
    /** A backlog is long from this size on, or from a third of the memory that it could have. */
    static final int LONG_BYTES = 4 << 20;
    static final int QUERY_OVERHEAD = 128;

    private final Transport transport;
    private final CounterValues counters;
    private final Long2ObjectHashMap<Backlog> backlogs = new Long2ObjectHashMap<>();
    private final Deque<Backlog> turns = new ArrayDeque<>();     // those with queries
    private long freeBytes;

    /** A query that may be answered as soon as its reply can be sent. */
    public record Query(long requester, long correlation, DirectBuffer bytes) {
    }

    private record Unsent(Message message, DirectBuffer body) {
    }

    private static final class Backlog {
        private final long receiver;
        private final Deque<Unsent> messages = new ArrayDeque<>();
        private final Deque<Query> queries = new ArrayDeque<>();
        private long bytes;
        private boolean isLong;
        private boolean isPaused;

        Backlog(final long receiver) {
            this.receiver = receiver;
        }
    }

    /** Creates one that holds up to {@code capacity} bytes in all. */
    ReplyOutbox(final Transport transport, final CounterValues counters, final long capacity) {
        this.transport = transport;
        this.counters = counters;
        freeBytes = capacity;
    }

    private Backlog find(final long receiver) {
        return backlogs.isEmpty() ? null : backlogs.get(receiver);
    }

    public boolean hasBacklog(final long receiver) {
        return find(receiver) != null;
    }

    /** Whether the client's backlog is long, and its requests keep coming. */
    public boolean refusesWork(final long client) {
        final Backlog backlog = find(client);
        return backlog != null && backlog.isLong && !backlog.isPaused;
    }

    /** Sends or keeps a message. If there is no room for that, its replies are lost. */
    void send(final long receiver, final Message message, final DirectBuffer body,
            final int length, final int replies) {
        final Backlog known = find(receiver);
        if ((known == null || known.messages.isEmpty()) && offer(receiver, message, body, length)) {
            return;
        }
        final Backlog backlog = withRoom(receiver, length);
        if (backlog == null) {
            counters.add(NodeCounter.REPLIES_LOST, replies);
            if (RequesterIds.isClient(receiver)) {
                transport.disconnectClient(receiver);
            }
            return;
        }
        final Message copy =
                RequesterIds.isClient(receiver) ? new ClientReplies() : new ClientReply();
        copy.wrap(copyOf(message.buffer(), 0, message.fixedLength()), 0, message.fixedLength());
        backlog.messages.add(new Unsent(copy, copyOf(body, 0, length)));
        count(backlog, length);
    }

    /** Keeps a query for {@link #nextQuery}; returns false if there is no room for it. */
    public boolean defer(final long requester, final long correlation, final DirectBuffer query,
            final int offset, final int length) {
        final Backlog backlog = withRoom(requester, length + QUERY_OVERHEAD);
        if (backlog == null) {
            return false;
        }
        if (backlog.queries.isEmpty()) {
            turns.add(backlog);
        }
        backlog.queries.add(new Query(requester, correlation, copyOf(query, offset, length)));
        count(backlog, length + QUERY_OVERHEAD);
        return true;
    }

    /** Removes a query whose requester has room for the reply, of each in turn; else null. */
    public Query nextQuery() {
        for (int left = turns.size(); left > 0; left--) {
            final Backlog backlog = turns.remove();
            final Query query = backlog.messages.isEmpty() ? backlog.queries.remove() : null;
            if (!backlog.queries.isEmpty()) {
                turns.add(backlog);
            }
            if (query != null) {
                count(backlog, -query.bytes.capacity() - QUERY_OVERHEAD);
                return query;
            }
        }
        return null;
    }

    /** Sends the kept messages that the transport accepts now; returns how many. */
    int sendAgain() {
        if (backlogs.isEmpty()) {
            return 0;
        }
        int sent = 0;
        final Iterator<Backlog> all = backlogs.values().iterator();
        while (all.hasNext()) {
            final Backlog backlog = all.next();
            sent += drain(backlog);
            if (backlog.messages.isEmpty() && backlog.queries.isEmpty()) {
                all.remove();
            }
        }
        return sent;
    }

    private int drain(final Backlog backlog) {
        int sent = 0;
        for (Unsent next = backlog.messages.peek(); next != null
                && offer(backlog.receiver, next.message, next.body, next.body.capacity());
                next = backlog.messages.peek()) {
            backlog.messages.remove();
            count(backlog, -next.body.capacity());
            sent++;
        }
        return sent;
    }

    private boolean offer(final long receiver, final Message message, final DirectBuffer body,
            final int length) {
        return RequesterIds.isClient(receiver)
                ? transport.reply(receiver, message, body, 0, length)
                : transport.send(RequesterIds.member(receiver), message, body, 0, length);
    }

    /** Returns the receiver's backlog, which may be new; null if it cannot take that many bytes. */
    private Backlog withRoom(final long receiver, final int bytes) {
        final Backlog known = find(receiver);
        return bytes + (known == null ? 0 : known.bytes) > freeBytes ? null
                : backlogs.computeIfAbsent(receiver, (long first) -> new Backlog(first));
    }

    /** Adds to the size of a backlog, and stops or resumes reading from its client. */
    private void count(final Backlog backlog, final int bytes) {
        backlog.bytes += bytes;
        freeBytes -= bytes;
        final boolean isLong = RequesterIds.isClient(backlog.receiver)
                && backlog.bytes > Math.min(LONG_BYTES, freeBytes / 2);
        if (isLong != backlog.isLong) {
            backlog.isLong = isLong;
            backlog.isPaused = transport.pauseClient(backlog.receiver, isLong) && isLong;
        }
    }

    private static DirectBuffer copyOf(final DirectBuffer bytes, final int offset,
            final int length) {
        final byte[] copy = new byte[length];
        bytes.getBytes(offset, copy);
        return new UnsafeBuffer(copy);
    }
}
