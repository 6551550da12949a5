package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Sends the answers to one peer's handshakes, each on a short-lived publication of its own. The
 * lasting publications cannot carry them: they may still lead to the peer's former process or
 * address, and only a finished handshake may replace them.
 */
final class HandshakeReplySender {
    private static final int OPEN_MAX = 8;
    private static final int MTU = 256;
    private static final long LIFE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int LIFE_TENDS = 24;            // as well, or slow cycles never connect it
    private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final DriverConnection connection;
    private final Aeron aeron;
    private final MemberAddresses addresses;
    private final int peer;
    private final int streamId;
    private final List<Sending> open = new ArrayList<>();

    private static final class Sending {
        private final long registrationId;
        private final long requestedNs;
        private DirectBuffer frame;              // null once it is sent, or cannot be
        private ExclusivePublication publication;
        private int tends;

        Sending(final long registrationId, final DirectBuffer frame, final long nowNs) {
            this.registrationId = registrationId;
            this.frame = frame;
            requestedNs = nowNs;
        }
    }

    HandshakeReplySender(final DriverConnection connection, final MemberAddresses addresses,
            final int peer, final int streamId) {
        this.connection = connection;
        aeron = connection.aeron();
        this.addresses = addresses;
        this.peer = peer;
        this.streamId = streamId;
    }

    /**
     * Sends a handshake answer to the peer's known address. A repeated answer also goes to the
     * address in the HELLO, as the peer may have moved.
     */
    void send(final DirectBuffer answer, final byte[] hello, final boolean isRepeated,
            final long nowNs) {
        final ChannelUriStringBuilder known = addresses.channel(peer);
        add(known, answer, nowNs);
        final HandshakeReturnAddress named = HandshakeReturnAddress.decode(hello, addresses);
        if (isRepeated && addresses.isUdp() && named != null
                && !named.endpoint().equals(known.endpoint())) {
            add(addresses.channelToClient(named.endpoint()), answer, nowNs);
        }
    }

    private void add(final ChannelUriStringBuilder channel, final DirectBuffer answer,
            final long nowNs) {
        if (open.size() == OPEN_MAX) {
            close(open.remove(0));
        }
        connection.driver().sendSockets().select(channel);
        channel.mtu(MTU).termLength(LogBufferDescriptor.TERM_MIN_LENGTH);
        try {
            open.add(new Sending(aeron.asyncAddExclusivePublication(channel.build(), streamId),
                    answer, nowNs));
        } catch (final AeronException refused) {
            connection.errors().onError(refused);    // the peer repeats its HELLO
        }
    }

    /** Continues sending all pending answers; returns whether one is about to be sent. */
    boolean tend(final long nowNs) {
        boolean isUnderWay = false;
        for (int i = open.size() - 1; i >= 0; i--) {
            final Sending sending = open.get(i);
            if (++sending.tends > LIFE_TENDS && nowNs - sending.requestedNs > LIFE_NS) {
                close(open.remove(i));
            } else if (sending.frame != null) {
                offer(sending);
                isUnderWay |= nowNs - sending.requestedNs < CONNECTING_NS;
            }
        }
        return isUnderWay;
    }

    private void offer(final Sending sending) {
        try {
            if (sending.publication == null) {
                sending.publication = aeron.getExclusivePublication(sending.registrationId);
            }
        } catch (final AeronException refused) {
            connection.errors().onError(refused);
            open.remove(sending);
            return;
        }
        if (sending.publication != null && Offers.offer(sending.publication,
                sending.frame, sending.frame.capacity()) > 0) {
            connection.driver().runner().onOffered(peer);
            sending.frame = null;
        }
    }

    private void close(final Sending sending) {
        if (sending.publication == null) {
            aeron.asyncRemovePublication(sending.registrationId);
        } else {
            sending.publication.revoke();
        }
    }

    void close() {
        open.forEach(this::close);
        open.clear();
    }
}
