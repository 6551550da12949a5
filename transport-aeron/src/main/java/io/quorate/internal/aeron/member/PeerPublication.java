package io.quorate.internal.aeron.member;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.exceptions.AeronException;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.PublicationRequest;
import io.quorate.internal.aeron.driver.Registrations;
import io.quorate.internal.aeron.driver.SendSocketChooser;
import io.quorate.internal.aeron.encryption.EncryptedPublication;
import io.quorate.internal.aeron.streams.Offers;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.port.TransportCounters;
import io.quorate.wire.Message;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;

/**
 * Sends one lane to one peer. It replaces its Aeron publication when the peer has restarted or no
 * longer receives. If it stays unconnected for seconds, it replaces the socket, too.
 *
 * <p>A message that cannot arrive counts as sent, so that no sender waits for a peer that is gone.
 * If the publication is full, {@link #offer} refuses for now. It also refuses entries while it
 * reconnects to a peer that is alive: a leader that took them for sent would wait for an answer.
 * With keys it refuses all messages for the moment that a handshake takes.
 */
final class PeerPublication {
    private static final int MESSAGES_PER_TERM = 8;      // Aeron's limit for the longest message
    // Aeron's setup frame is lost if it was sent before the peer had subscribed. If it was sent
    // this recently, it may still arrive.
    private static final long SETUP_MIN_NS = TimeUnit.MILLISECONDS.toNanos(20);
    // Aeron repeats the setup frame every 100 ms: wait for that, and longer for distant peers.
    private static final long TIMEOUT_MIN_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long TIMEOUT_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    // How long a socket may fail to connect; this doubles with each new one.
    private static final long SOCKET_TIMEOUT_MIN_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SOCKET_TIMEOUT_MAX_NS = TimeUnit.SECONDS.toNanos(8);

    private final Aeron aeron;
    private final ChannelUriStringBuilder channel;
    private final int streamId;
    private final IntSupplier sessions;
    private final TransportCounters counters;
    private final ErrorHandler errors;
    private final SendSocketChooser sockets;
    private final PeerHandshakes.Lane sealing;     // null without keys
    private ExclusivePublication publication;
    private PublicationRequest pending;                 // null unless the driver is adding one
    private long requestedNs;
    private long timeoutNs = TIMEOUT_MIN_NS;
    private long setupNs = SETUP_MIN_NS;
    private boolean isConnectingBack;           // the peer sends, but does not receive yet
    private long socket;                        // its tag
    private long socketTimeoutNs = SOCKET_TIMEOUT_MIN_NS;
    private boolean isUnconnected;
    private long unconnectedSinceNs;            // on this socket

    /**
     * Creates it without a publication; {@link #connect} adds one.
     *
     * @param driver   receives its errors; the publication is added again later
     * @param sessions gives each publication a session id that was not used on this stream
     * @param sealing  null without keys
     */
    PeerPublication(final DriverConnection driver, final ChannelUriStringBuilder channel,
            final int streamId, final IntSupplier sessions, final TransportCounters counters,
            final PeerHandshakes.Lane sealing) {
        aeron = driver.aeron();
        errors = driver.errors();
        sockets = driver.driver().sendSockets();
        this.channel = channel;
        this.streamId = streamId;
        this.sessions = sessions;
        this.counters = counters;
        this.sealing = sealing;
    }

    /** Adds the first publication and waits for the driver; throws if that refuses. */
    void connect(final long nowNs) {
        requestedNs = nowNs;
        publication = Registrations.publish(aeron, nextSession(), streamId);
    }

    /** Adds the first publication without waiting. */
    void connectAsync(final long nowNs) {
        requestedNs = nowNs;
        request();
    }

    /** Closes the publication. */
    void close() {
        if (pending != null) {
            pending.cancel();
            pending = null;
        }
        revoke();
    }

    /** Ends the publication at once: its unsent messages must not arrive after newer ones. */
    private void revoke() {
        if (publication != null) {
            publication.revoke();
            publication = null;
        }
        if (sealing != null) {
            sealing.reset();
        }
    }

    /** Replaces the publication without waiting; what is sent until the peer connects is lost. */
    void reconnect(final long nowNs) {
        if (pending != null) {
            return;
        }
        counters.onReconnect();
        requestedNs = nowNs;
        revoke();
        request();
    }

    private void request() {
        try {
            pending = new PublicationRequest(aeron, nextSession(), streamId);
        } catch (final AeronException refused) {
            pending = null;   // the driver lacks a resource: tried again later
            errors.onError(refused);
        }
    }

    private String nextSession() {
        socket = sockets.select(channel);
        return channel.sessionId(sessions.getAsInt()).build();
    }

    /**
     * Reconnects when the peer's first message shows that it is up, as earlier setup frames were
     * lost.
     *
     * <p>The peer does the same. The delay between attempts doubles, or two slow peers would keep
     * replacing their publications.
     */
    void connectBack(final long nowNs) {
        isConnectingBack = true;
        if (!isConnected() && nowNs - requestedNs > setupNs) {
            setupNs = Math.min(2 * setupNs, TIMEOUT_MAX_NS);
            reconnect(nowNs);
        }
    }

    /**
     * Completes a publication that is being added, or replaces one that does not connect in time.
     *
     * @param isPeerConnected whether the peer is connected to this member
     * @return whether it is still connecting
     */
    boolean tend(final long nowNs, final boolean isPeerConnected) {
        if (pending != null) {
            awaitDriver();
        } else if (isConnected()) {
            isConnectingBack = false;
            timeoutNs = TIMEOUT_MIN_NS;
            setupNs = SETUP_MIN_NS;
        } else if ((isLost() || isConnectingBack) && nowNs - requestedNs > timeoutNs) {
            timeoutNs = Math.min(2 * timeoutNs, TIMEOUT_MAX_NS);
            isConnectingBack &= isPeerConnected;
            reconnect(nowNs);
        }
        final boolean isShakingHands = sealing != null && tendKeys(nowNs);
        return isConnectingBack || pending != null || isShakingHands;
    }

    /**
     * Continues the handshake; returns whether it is under way. Drops the keys if disconnected, as
     * the peer has then lost its keys too.
     */
    private boolean tendKeys(final long nowNs) {
        if (!isConnected()) {
            sealing.reset();
            return false;
        }
        final boolean isUnderWay = sealing.tend(publication, nowNs);
        if (sealing.keys().isSpent()) {
            isConnectingBack = true;
            reconnect(nowNs);
        }
        return isUnderWay;
    }

    /**
     * Replaces the socket if no publication has connected over it for a while, as when a NAT has
     * forgotten its flow. Call it several times a second.
     *
     * @param isWorthTrying false if a new publication could not connect either
     */
    void tendSocket(final long nowNs, final boolean isWorthTrying) {
        if (isConnected()) {
            isUnconnected = false;
            socketTimeoutNs = SOCKET_TIMEOUT_MIN_NS;
        } else if (!isUnconnected || !isWorthTrying) {
            isUnconnected = true;
            unconnectedSinceNs = nowNs;
        } else if (pending == null && nowNs - unconnectedSinceNs > socketTimeoutNs) {
            unconnectedSinceNs = nowNs;
            socketTimeoutNs = Math.min(2 * socketTimeoutNs, SOCKET_TIMEOUT_MAX_NS);
            sockets.abandon(channel, socket);
            reconnect(nowNs);
        }
    }

    /** Whether there is no open publication. */
    private boolean isLost() {
        return publication == null || publication.isClosed();
    }

    private void awaitDriver() {
        try {
            publication = pending.poll();
            if (publication != null) {
                pending = null;
            }
        } catch (final AeronException refused) {
            pending = null;
            errors.onError(refused);
        }
    }

    boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    /** Sends a message without a body; returns false if it must be offered again. */
    boolean offer(final Message message) {
        final ExclusivePublication open = publication;
        if (open == null) {
            return lost();
        }
        if (needsKeys()) {
            return offerSealed(message, null, 0, 0);
        }
        final DirectBuffer header = message.buffer();
        final int headerLength = message.fixedLength();
        final long position = Offers.offer(open, header, headerLength);
        return position > 0 || onRefusal(position);
    }

    /**
     * Sends a message with a body, copied from where it lies; false if it must be offered again.
     */
    boolean offer(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (isConnectingBack && !isConnected()) {
            return refused();
        }
        final ExclusivePublication open = publication;
        if (open == null) {
            return lost();
        }
        final DirectBuffer header = message.buffer();
        final int headerLength = message.fixedLength();
        final int frameLength = headerLength + length
                + (sealing == null ? 0 : SealedFrameHeader.OVERHEAD);
        if (frameLength > open.maxMessageLength()) {
            return lengthenTerms(frameLength);
        }
        if (needsKeys()) {
            return offerSealed(message, body, offset, length);
        }
        final long position = Offers.offer(open, header, headerLength, body, offset, length);
        return position > 0 || onRefusal(position);
    }

    private boolean needsKeys() {
        return sealing != null && (sealing.keys() == null || !sealing.keys().isClear());
    }

    private boolean offerSealed(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        final EncryptedPublication keys = sealing.keys();
        if (keys == null || !keys.isSealed()) {
            return (keys == null ? isConnected() : sealing.isWaiting()) ? refused() : lost();
        }
        final long position = keys.offer(message, body, offset, length);
        return position > 0 || onRefusal(position);
    }

    /**
     * Replaces the publication by one that fits {@code messageLength}, and refuses the message for
     * now. Such a message carries an entry that a member with a higher {@code max-command} has
     * accepted.
     */
    private boolean lengthenTerms(final int messageLength) {
        channel.termLength(BitUtil.findNextPositivePowerOfTwo(MESSAGES_PER_TERM * messageLength));
        isConnectingBack = true;
        reconnect(System.nanoTime());
        return refused();
    }

    private boolean onRefusal(final long refusal) {
        if (refusal == Publication.BACK_PRESSURED || refusal == Publication.ADMIN_ACTION) {
            return refused();
        }
        if (refusal == Publication.MAX_POSITION_EXCEEDED) {
            publication.close();   // it has reached its last position: tend() replaces it
        }
        return lost();
    }

    /** Counts a message that must be offered again, and returns false. */
    boolean refused() {
        counters.onRefused();
        return false;
    }

    private boolean lost() {
        counters.onLost();
        return true;
    }
}
