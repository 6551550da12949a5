package io.quorate.internal.aeron.member;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.exceptions.AeronException;
import io.quorate.internal.aeron.driver.PublicationRequest;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.streams.ChunkedMessage;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.Offers;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;

/**
 * A member's publications to its clients. Each client has its own, and a reply that cannot arrive
 * counts as sent, so no client holds up the member or another client. One long reply at a time is
 * sent to each, in pieces.
 */
final class ReplyPublications {
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Aeron aeron;
    private final MemberAddresses endpoints;
    private final TransportCounters counters;
    private final ErrorHandler errors;
    private final int mtu;
    private final ArrayDeque<ToClient> toClose = new ArrayDeque<>();
    private final List<ToClient> sendingPieces = new ArrayList<>();

    /** The publication to one client. */
    final class ToClient {
        private final PublicationRequest pending;
        private final long requestedNs = System.nanoTime();
        private ExclusivePublication publication;          // null until the driver has added it
        private boolean isOpen;                            // connected, or no longer waited for
        private boolean isRefused;                         // by the driver: to be added again
        private ChunkedMessage pieces;                     // of a long reply; null if there is none

        private ToClient(final PublicationRequest pending) {
            this.pending = pending;
        }

        /** Whether the driver has refused the publication. Asking also continues the request. */
        boolean isRefused() {
            return !isMade() && isRefused;
        }

        /** Whether the publication to the client is connected, or the wait for it has timed out. */
        boolean isAnswerable() {
            if (!isOpen) {
                isOpen = isMade() && publication.isConnected()
                        || System.nanoTime() - requestedNs > TIMEOUT_NS;
            }
            return isOpen;
        }

        private boolean isMade() {
            if (publication == null && !isRefused) {
                try {
                    publication = pending.poll();
                } catch (final AeronException refused) {
                    isRefused = true;            // its client asks again and gets another one
                    errors.onError(refused);
                }
            }
            return publication != null;
        }

        /** Whether a reply would be refused now. If so, counts a refusal. */
        boolean refusesReply() {
            final boolean isFull = pieces != null || publication != null
                    && publication.availableWindow() <= 0 && publication.isConnected();
            if (isFull) {
                counters.onRefused();
            }
            return isFull;
        }

        /** Sends a reply; returns false if it must be offered again. */
        boolean reply(final DirectBuffer head, final int headLength, final DirectBuffer body,
                final int offset, final int length) {
            if (!isMade()) {
                counters.onLost();
                return true;
            }
            if (pieces != null) {
                counters.onRefused();
                return false;
            }
            if (headLength + length > publication.maxMessageLength()) {
                pieces = new ChunkedMessage(head, headLength, body, offset, length);
                sendingPieces.add(this);
                sendPieces();
                return true;
            }
            final long position = Offers.offer(publication, head, headLength, body, offset, length);
            if (position == Publication.BACK_PRESSURED || position == Publication.ADMIN_ACTION) {
                counters.onRefused();
                return false;
            }
            if (position < 0) {
                counters.onLost();
            }
            return true;
        }

        /** Sends a frame of a handshake; returns whether it is on its way. */
        boolean offer(final DirectBuffer frame, final int length) {
            return isMade() && Offers.offer(publication, frame, length) > 0;
        }

        /**
         * Schedules the publication to be closed by the next poll; Aeron forbids it in a callback.
         */
        void close() {
            toClose.add(this);
        }
    }

    ReplyPublications(final Aeron aeron, final MemberAddresses endpoints, final int mtu,
            final TransportCounters counters, final ErrorHandler errors) {
        this.aeron = aeron;
        this.endpoints = endpoints;
        this.mtu = mtu;
        this.counters = counters;
        this.errors = errors;
    }

    /** Adds a publication without waiting; null if the driver lacks a resource. */
    ToClient open(final HandshakeReturnAddress client) {
        try {
            return new ToClient(new PublicationRequest(aeron,
                    endpoints.channelToClient(client.endpoint()).mtu(mtu)
                            .termLength(StreamIds.CLIENT_TERM).build(),
                    client.streamId()));
        } catch (final AeronException refused) {
            counters.onRefused();
            return null;
        }
    }

    /**
     * Whether another client may connect while {@code clients} are connected; reports an error if
     * not.
     */
    boolean hasRoomBeside(final int clients) {
        if (clients >= ClientFacingEndpoint.CLIENTS_MAX) {
            errors.onError(new TransportException("cannot serve another client, because "
                    + ClientFacingEndpoint.CLIENTS_MAX + " are already connected; make some clients"
                    + " share a connection, or disconnect some"));
        }
        return clients < ClientFacingEndpoint.CLIENTS_MAX;
    }

    /** Counts a reply to an absent client as lost; returns true, so that it is treated as sent. */
    boolean lost() {
        counters.onLost();
        return true;
    }

    /** Closes ended publications, and continues long replies; returns the work done. */
    int poll() {
        while (!toClose.isEmpty()) {
            final ToClient ended = toClose.remove();
            if (ended.publication != null) {
                ended.publication.close();
            } else {
                ended.pending.cancel();
            }
        }
        return sendingPieces.isEmpty() ? 0 : sendPieces();
    }

    /** Continues all long replies; returns how many pieces were sent. */
    private int sendPieces() {
        int sent = 0;
        for (int i = sendingPieces.size() - 1; i >= 0; i--) {
            final ToClient reply = sendingPieces.get(i);
            final long before = reply.publication.position();
            final long refusal = reply.pieces.offerTo(reply.publication);
            sent += reply.publication.position() != before ? 1 : 0;
            if (refusal != Publication.BACK_PRESSURED && refusal != Publication.ADMIN_ACTION) {
                reply.pieces = null;
                sendingPieces.remove(i);
                if (refusal != 0) {
                    counters.onLost();
                }
            }
        }
        return sent;
    }
}
