package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.quorate.port.ClientHandler;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import io.quorate.wire.MessageType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Receives the requests of a member's clients and sends the replies. Clients send to the member's
 * address, on a stream for clients. A client's first message, {@link ClientRequest#CONNECT}, has
 * the address for replies; the publication to it lasts as long as the client's Aeron session. The
 * member accepts further requests of a client only when that publication is connected.
 *
 * <p>Each client has its own publication, and a reply that cannot arrive counts as sent, so no
 * client holds up the member or another client. One long reply at a time is sent to each, in
 * pieces. Clients beyond {@value #CLIENTS_MAX} get no replies.
 */
final class ClientEndpoint {
    static final int CLIENTS_MAX = 1000;                 // DriverSettings has counters for them
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Aeron aeron;
    private final MemberAddresses endpoints;
    private final TransportCounters counters;
    private final ErrorHandler errors;
    private final long clusterId;
    private final int mtu;
    private final ClientRequest request = new ClientRequest();
    private final ControlledFragmentAssembler assembler =
            new ControlledFragmentAssembler(this::onFrame);
    private final Int2ObjectHashMap<ReplyPublication> replyPublications = new Int2ObjectHashMap<>();
    // Their clients are gone.
    private final ArrayDeque<ReplyPublication> toClose = new ArrayDeque<>();
    private final List<ReplyPublication> sendingPieces = new ArrayList<>();
    private final Subscription subscription;
    private final Subscription onLoopback;               // null if that is the same, or needless
    private ClientHandler handler;
    private Throwable thrown;

    /** The publication to one client. */
    private static final class ReplyPublication {
        private final long registrationId;
        private final long requestedNs = System.nanoTime();
        private ExclusivePublication publication;          // null until the driver has added it
        private boolean isOpen;                            // connected, or no longer waited for
        private boolean isRefused;                         // by the driver: to be added again
        private MessagePieces pieces;                      // of a long reply; null if there is none

        ReplyPublication(final long registrationId) {
            this.registrationId = registrationId;
        }
    }

    ClientEndpoint(final Aeron aeron, final MemberAddresses endpoints, final long clusterId,
            final int self, final int mtu, final TransportCounters counters,
            final ErrorHandler errors) {
        this.aeron = aeron;
        this.endpoints = endpoints;
        this.clusterId = clusterId;
        this.mtu = mtu;
        this.counters = counters;
        this.errors = errors;
        final int streamId = StreamIds.streamId(clusterId, 0, self, StreamIds.CLIENTS);
        subscription = listen(endpoints.channel(self), streamId);
        onLoopback = endpoints.loopbackEndpoint() == null ? null
                : listen(endpoints.channel(self).endpoint(endpoints.loopbackEndpoint()), streamId);
    }

    private Subscription listen(final ChannelUriStringBuilder channel, final int streamId) {
        return aeron.addSubscription(channel.build(), streamId, image -> {}, this::onGone);
    }

    /** Removes a client. Aeron allows no close in its callbacks, so {@link #poll} closes. */
    private void onGone(final Image image) {
        assembler.freeSessionBuffer(image.sessionId());
        final ReplyPublication reply = replyPublications.remove(image.sessionId());
        if (reply != null) {
            toClose.add(reply);
        }
    }

    private void closeGone() {
        while (!toClose.isEmpty()) {
            close(toClose.remove());
        }
    }

    private void close(final ReplyPublication reply) {
        if (reply.publication != null) {
            reply.publication.close();
        } else {
            aeron.asyncRemovePublication(reply.registrationId);
        }
    }

    int poll(final ClientHandler clientHandler, final int limit) {
        closeGone();
        handler = clientHandler;
        final int pieces = sendingPieces.isEmpty() ? 0 : sendPieces();
        final int frames = pieces + subscription.controlledPoll(assembler, limit)
                + (onLoopback == null ? 0 : onLoopback.controlledPoll(assembler, limit));
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        return frames;
    }

    private Action onFrame(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        if (thrown != null) {
            return Action.ABORT;
        }
        try {
            if (isConnect(buffer, offset, length)) {
                connect(header.sessionId());
            } else if (isAnswerable(header.sessionId())) {
                handler.onFrame(header.sessionId() & 0xffff_ffffL, buffer, offset, length);
            } else {
                return Action.ABORT;             // a later poll gets it again
            }
        } catch (final RuntimeException | Error fromHandler) {
            thrown = fromHandler;                // kept, since Aeron would swallow it
        }
        return Action.CONTINUE;
    }

    /** Whether the publication to that client is connected, or was waited for long enough. */
    private boolean isAnswerable(final int sessionId) {
        final ReplyPublication reply = replyPublications.get(sessionId);
        if (reply == null || reply.isOpen) {
            return true;
        }
        reply.isOpen = isMade(reply) && reply.publication.isConnected()
                || System.nanoTime() - reply.requestedNs > TIMEOUT_NS;
        return reply.isOpen;
    }

    /** What does not look like one is checked by the member, and not twice. */
    private boolean isConnect(final DirectBuffer buffer, final int offset, final int length) {
        if (!ClientRequest.looksLike(ClientRequest.CONNECT, buffer, offset, length)
                || Message.validate(buffer, offset, length, clusterId) != Message.Validity.SOUND
                || Message.typeOf(buffer, offset) != MessageType.CLIENT_REQUEST) {
            return false;                        // the member counts what is wrong with it
        }
        request.wrap(buffer, offset, length);
        return request.isSound() && request.kind() == ClientRequest.CONNECT;
    }

    private void connect(final int sessionId) {
        final String endpoint = request.buffer().getStringWithoutLengthAscii(
                ClientRequest.bodyOffset(), request.bodyLength());
        final ReplyPublication known = replyPublications.get(sessionId);
        if (known != null && !known.isRefused || !endpoints.isEndpointOfClient(endpoint)) {
            return;                              // clients repeat CONNECT until they get a reply
        }
        if (known == null && replyPublications.size() >= CLIENTS_MAX) {
            errors.onError(new TransportException("a client is not served, as " + CLIENTS_MAX
                    + " are connected; let some share a connection, or leave"));
            return;
        }
        try {
            final long registrationId = aeron.asyncAddExclusivePublication(
                    endpoints.channelToClient(endpoint).mtu(mtu)
                            .termLength(StreamIds.CLIENT_TERM).build(),
                    (int) request.correlation());
            replyPublications.put(sessionId, new ReplyPublication(registrationId));
        } catch (final AeronException refused) {
            counters.onRefused();                // the driver lacks a resource
        }
    }

    boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final ReplyPublication reply = replyPublications.get((int) client);
        if (reply == null || !isMade(reply)) {
            counters.onLost();
            return true;
        }
        if (reply.pieces != null) {
            counters.onRefused();
            return false;
        }
        message.seal(length);
        final DirectBuffer head = message.buffer();
        if (message.fixedLength() + length > reply.publication.maxMessageLength()) {
            reply.pieces =
                    new MessagePieces(head, message.fixedLength(), body, offset, length);
            sendingPieces.add(reply);
            sendPieces();
            return true;
        }
        long position = reply.publication.offer(head, 0, message.fixedLength(), body, offset,
                length);
        if (position == Publication.ADMIN_ACTION) {
            position = reply.publication.offer(head, 0, message.fixedLength(), body, offset,
                    length);
        }
        if (position == Publication.BACK_PRESSURED || position == Publication.ADMIN_ACTION) {
            counters.onRefused();
            return false;
        }
        if (position < 0) {
            counters.onLost();
        }
        return true;
    }

    /** Goes on with all long replies; returns how many pieces were sent. */
    private int sendPieces() {
        int sent = 0;
        for (int i = sendingPieces.size() - 1; i >= 0; i--) {
            final ReplyPublication reply = sendingPieces.get(i);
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

    private boolean isMade(final ReplyPublication reply) {
        if (reply.publication == null) {
            try {
                reply.publication = aeron.getExclusivePublication(reply.registrationId);
            } catch (final AeronException refused) {
                reply.isRefused = true;   // its client repeats CONNECT and gets another one
                errors.onError(refused);
            }
        }
        return reply.publication != null;
    }
}
