package io.quorate.node.replies;

import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.counters.CounterValues;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Requests that came over the network and are not yet answered: from clients, and forwarded by
 * other members. Each has a slot, and its token names the slot.
 *
 * <p>The number of slots is limited. A reply that the connection does not take at once is held, and
 * sent later. If there is no room for that, it is dropped and counted, and the client asks again.
 * So a slow or dead client never delays the node.
 */
public final class RemoteClients implements ReplyChannel {
    private static final int SLOTS = 1 << 14;

    private final Transport transport;
    private final CounterValues counters;
    private final IntFunction<String> addresses;
    private final ClientReply message;                  // to members
    private final RemoteReplyBatch batch;               // to clients
    private final UnsentReplies unsent;
    private final long[] senders = new long[SLOTS];     // the client's number, or -id of a member
    private final long[] correlations = new long[SLOTS];
    private final int[] freeSlots = new int[SLOTS];
    private final int[] charges = new int[SLOTS];            // bytes of each request
    private int free;
    private UnsafeBuffer address = new UnsafeBuffer(0, 0);
    private int addressOf;

    /**
     * Creates an empty table.
     *
     * @param addresses tells the address of a member
     * @param message   reused for each reply to a member
     * @param batch     reused for the replies to clients
     * @param unsent    takes the replies that the transport refuses for now
     */
    public RemoteClients(final Transport transport, final CounterValues counters,
            final IntFunction<String> addresses, final ClientReply message,
            final RemoteReplyBatch batch, final UnsentReplies unsent) {
        this.batch = batch;
        this.unsent = unsent;
        this.transport = transport;
        this.counters = counters;
        this.addresses = addresses;
        this.message = message;
        for (int slot = SLOTS - 1; slot >= 0; slot--) {
            freeSlots[free++] = slot;
        }
    }

    /** Registers a client's request. Returns its token, or 0 if no slot is free. */
    public long addClient(final long client, final long correlation) {
        return add(client, correlation);
    }

    /**
     * Registers a request that a member has forwarded. Returns its token, or 0 if no slot is free.
     */
    public long addMember(final ClientRequest request) {
        return add(-request.from(), request.correlation());
    }

    private long add(final long sender, final long correlation) {
        if (free == 0) {
            return 0;
        }
        final int slot = freeSlots[--free];
        senders[slot] = sender;
        correlations[slot] = correlation;
        return -1L - slot;
    }

    /** The request of that token holds so many bytes. */
    @Override
    public void charge(final long token, final int bytes) {
        charges[slot(token)] = bytes;
    }

    private static int slot(final long token) {
        return (int) (-1L - token);
    }

    /** The one answer to the request of that token; returns the bytes that it unsent. */
    @Override
    public int answer(final long token, final Outcome outcome, final int leaderId, final long index,
            final DirectBuffer reply, final int length) {
        final int slot = slot(token);
        freeSlots[free++] = slot;
        if (outcome == Outcome.NOT_LEADER && leaderId != 0) {
            final DirectBuffer hint = addressOf(leaderId);
            answer(slot, outcome, leaderId, index, hint, hint.capacity());
        } else {
            answer(slot, outcome, leaderId, index, reply, length);
        }
        final int bytes = charges[slot];
        charges[slot] = 0;
        return bytes;
    }

    private void answer(final int slot, final Outcome outcome, final int leaderId,
            final long index, final DirectBuffer body, final int length) {
        final long sender = senders[slot];
        if (sender >= 0) {
            batch.add(sender, outcome, leaderId, correlations[slot], index, body, length);
            return;
        }
        final long correlation = correlations[slot];
        if ((unsent.isHolding(sender)
                || !send(sender, outcome, leaderId, correlation, index, body, length))
                && !unsent.hold(sender, body, length, copy -> send(sender, outcome, leaderId,
                        correlation, index, copy, copy.capacity()))) {
            counters.increment(NodeCounter.REPLIES_LOST);
        }
    }

    private boolean send(final long member, final Outcome outcome, final int leaderId,
            final long correlation, final long index, final DirectBuffer body, final int length) {
        message.outcome(outcome.code(), leaderId).index(index).correlation(correlation)
                .body(body, 0, length);
        return transport.send((int) -member, message, body, 0, length);
    }

    /** Sends the replies to clients, those that were held first. */
    @Override
    public void flush() {
        unsent.sendAgain();
        batch.flush();
    }

    /** The leader's address as bytes, which are kept until the leader changes. */
    private DirectBuffer addressOf(final int leaderId) {
        if (addressOf != leaderId) {
            address = new UnsafeBuffer(
                    addresses.apply(leaderId).getBytes(StandardCharsets.UTF_8));
            addressOf = leaderId;
        }
        return address;
    }

    /** Requests that are not yet answered. */
    int size() {
        return SLOTS - free;
    }
}
