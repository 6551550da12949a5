package io.quorate.internal.aeron.member;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.quorate.internal.aeron.driver.Registrations;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.frames.MessageType;
import io.quorate.port.ClientHandler;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

/**
 * Receives the requests of a member's clients and sends the replies. Clients send to the member's
 * address, on a stream for clients. A client's first message has the address for replies; the
 * publication to it lasts as long as the client's Aeron session. Clients beyond
 * {@value #CLIENTS_MAX} get no replies.
 */
public abstract class ClientFacingEndpoint {
    static final int CLIENTS_MAX = 1000;                 // DriverSettings has counters for them

    final MemberAddresses endpoints;
    final ReplyPublications replies;
    final long clusterId;
    private final ClientRequest request = new ClientRequest();
    // Aeron reports the end of an image from within other calls, such as the one that asks for a
    // new publication. Clients must not vanish in the midst of those, so a poll removes them.
    private final Queue<Image> ended = new ArrayDeque<>();
    private Subscription subscription;
    private Subscription onLoopback;                     // null if that is the same, or needless
    private ClientHandler handler;
    private Throwable thrown;

    ClientFacingEndpoint(final MemberAddresses endpoints, final ReplyPublications replies,
            final long clusterId) {
        this.endpoints = endpoints;
        this.replies = replies;
        this.clusterId = clusterId;
    }

    /** Subscribes to the requests; waits for the driver. */
    final ClientFacingEndpoint listen(final Aeron aeron, final int self) {
        final int streamId = StreamIds.streamId(clusterId, 0, self, StreamIds.CLIENTS);
        subscription = listen(aeron, endpoints.listenChannel(), streamId);
        if (endpoints.loopbackEndpoint() != null) {
            onLoopback = listen(aeron,
                    endpoints.channel(self).endpoint(endpoints.loopbackEndpoint()), streamId);
        }
        return this;
    }

    private Subscription listen(final Aeron aeron, final ChannelUriStringBuilder channel,
            final int streamId) {
        return Registrations.subscribe(aeron, channel.build(), streamId, image -> {}, ended::add);
    }

    /** Removes the client of an image that has ended. */
    abstract void onGone(Image image);

    /** Returns the handler for the fragments of the clients' images. */
    abstract ControlledFragmentHandler fragments();

    /** Implements {@link io.quorate.port.Transport#reply}. */
    abstract boolean reply(long client, Message message, DirectBuffer body, int offset, int length);

    final int poll(final ClientHandler clientHandler, final int limit) {
        handler = clientHandler;
        while (!ended.isEmpty()) {
            onGone(ended.remove());
        }
        final int frames = replies.poll() + subscription.controlledPoll(fragments(), limit)
                + (onLoopback == null ? 0 : onLoopback.controlledPoll(fragments(), limit));
        if (thrown != null) {
            LangUtil.rethrowUnchecked(thrown);
        }
        return frames;
    }

    /** Passes a request to the member. */
    final void deliver(final long client, final DirectBuffer buffer, final int offset,
            final int length) {
        try {
            handler.onFrame(client, buffer, offset, length);
        } catch (final RuntimeException | Error fromHandler) {
            thrown = fromHandler;                // kept, since Aeron would swallow it
        }
    }

    /** Whether the member's handler has thrown, so that no more requests may be passed to it. */
    final boolean hasFailed() {
        return thrown != null;
    }

    /**
     * Whether a frame is a valid CONNECT request. Other frames are not validated here, as the
     * member does that.
     */
    final boolean isConnect(final DirectBuffer buffer, final int offset, final int length) {
        if (!ClientRequest.looksLike(ClientRequest.CONNECT, buffer, offset, length)
                || Message.validate(buffer, offset, length, clusterId) != Message.Validity.SOUND
                || Message.typeOf(buffer, offset) != MessageType.CLIENT_REQUEST) {
            return false;                        // the member counts what is wrong with it
        }
        request.wrap(buffer, offset, length);
        return request.isSound() && request.kind() == ClientRequest.CONNECT;
    }

    /** The address in the frame that {@link #isConnect} has just found; null if it is not valid. */
    final HandshakeReturnAddress addressOfConnect() {
        final String endpoint = request.buffer().getStringWithoutLengthAscii(
                ClientRequest.bodyOffset(), request.bodyLength());
        return endpoints.isEndpointOfClient(endpoint)
                ? new HandshakeReturnAddress(endpoint, (int) request.correlation()) : null;
    }

    /**
     * Continues the handshakes of clients.
     *
     * @param hasChanged whether the list of keys is new, so that all connections must be checked
     * @return whether it should be called again at once
     */
    boolean tend(final long nowNs, final boolean hasChanged) {
        return false;
    }

    /** Implements {@link io.quorate.port.Transport#clientKey}. */
    public TrustedKey keyOf(final long client) {
        return null;
    }

    /** Implements {@link io.quorate.port.Transport#clientAddress}. */
    public String addressOf(final long client) {
        return "";
    }

    /** Returns the clients that use clear text although this member has keys. */
    List<ClearText> clearText() {
        return List.of();
    }
}
