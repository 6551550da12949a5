package io.quorate.transport.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.sealing.HandshakeFrameSender;
import io.quorate.sealing.HandshakeParties;
import io.quorate.sealing.SealedFrameHeader;
import io.quorate.sealing.SealedStreamResponder;
import io.quorate.sealing.SealingContext;
import io.quorate.security.TrustedKey;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The handshakes between this member and one peer: one for each direction and lane. A HELLO is the
 * first frame of its publication, the answer comes by {@link HandshakeReplySender}, and notices
 * come on the control lane.
 */
final class PeerHandshakes {
    // How long messages wait for keys. After that they are lost, or sent in clear text.
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int ANSWERS_PER_POLL = 16;

    private final SealingContext sealing;
    private final DriverConnection connection;
    private final MemberAddresses addresses;
    private final long clusterId;
    private final int self;
    private final int peer;
    private final Runnable hurry;
    private final HandshakeReplySender answersOut;
    private final FragmentHandler onResponse = this::onResponse;
    private final HandshakeFrameSender notices = this::sendNotice;
    private final Lane[] lanes = {new Lane(StreamIds.CONTROL), new Lane(StreamIds.BULK)};
    private final EncryptedImages[] images = new EncryptedImages[2];
    private Subscription answersIn;
    private TrustedKey proved;

    /** The sending side of one lane. */
    final class Lane {
        private final int id;
        private EncryptedPublication keys;          // null while no publication is connected
        private long connectedNs;
        private boolean isWaiting;

        private Lane(final int id) {
            this.id = id;
        }

        /** The keys of the publication; null before {@link #tend} has seen it connected. */
        EncryptedPublication keys() {
            return keys;
        }

        /** Whether keys are expected so soon that messages should wait for them. */
        boolean isWaiting() {
            return isWaiting;
        }

        /** Drops the keys, as their publication has ended. */
        void reset() {
            keys = null;
            isWaiting = false;
        }

        /**
         * Continues the handshake of a connected publication; returns whether to call again soon.
         */
        boolean tend(final ExclusivePublication publication, final long nowNs) {
            if (keys == null) {
                connectedNs = nowNs;
                keys = new EncryptedPublication(sealing, connection.driver().runner(), publication,
                        new HandshakeParties(clusterId, self, peer, id, publication.sessionId()),
                        ownAddress(), nowNs);
            }
            final boolean isLate = nowNs - connectedNs > WAIT_NS;
            final boolean isUnderWay = keys.tend(nowNs, isLate || whyPeerIsClear() != null);
            isWaiting = !isLate && keys.initiator.whyNoKeys() == null;
            proved = keys.isSealed() ? keys.initiator.peer() : proved;
            return isUnderWay;
        }
    }

    /**
     * Creates it; {@link #listen} must follow.
     *
     * @param hurry makes the transport call {@link #tend} in its next poll
     */
    PeerHandshakes(final SealingContext sealing, final DriverConnection connection,
            final MemberAddresses addresses, final Settings settings, final int peer,
            final Runnable hurry) {
        this.sealing = sealing;
        this.connection = connection;
        this.addresses = addresses;
        clusterId = settings.clusterId();
        self = settings.self();
        this.peer = peer;
        this.hurry = hurry;
        answersOut = new HandshakeReplySender(connection, addresses, peer,
                StreamIds.ofAnswers(clusterId, self, peer));
    }

    /** Subscribes to the answers of the peer, on this member's channel. */
    void listen(final String channel) {
        answersIn = connection.aeron().addSubscription(channel,
                StreamIds.ofAnswers(clusterId, peer, self));
    }

    private HandshakeReturnAddress ownAddress() {
        return new HandshakeReturnAddress(addresses.isUdp() ? addresses.channel(self).endpoint()
                : "",
                answersIn.streamId());
    }

    /** Whether the newest handshake of a lane was refused, with no clear text in its place. */
    boolean isRefused() {
        for (final Lane lane : lanes) {
            if (lane.keys != null && !lane.keys.isClear()
                    && lane.keys.initiator.whyNoKeys() != null) {
                return true;
            }
        }
        return false;
    }

    Lane sending(final int lane) {
        return lanes[lane];
    }

    /** Creates the receiver of one lane, which decrypts the peer's messages for {@code frames}. */
    EncryptedImages receiving(final int lane, final FragmentHandler frames) {
        images[lane] = new EncryptedImages(this, sealing, lane, frames);
        return images[lane];
    }

    HandshakeParties routeHere(final int lane, final int session) {
        return new HandshakeParties(clusterId, peer, self, lane, session);
    }

    void hurry() {
        hurry.run();
    }

    /** Reads answers and continues the peer's handshakes; returns whether to call again soon. */
    boolean tend(final long nowNs) {
        final boolean hasRead = answersIn.poll(onResponse, ANSWERS_PER_POLL) > 0;
        final boolean isControlBusy = images[StreamIds.CONTROL].tend(nowNs);
        final boolean isBulkBusy = images[StreamIds.BULK].tend(nowNs);
        return answersOut.tend(nowNs) || hasRead || isControlBusy || isBulkBusy;
    }

    /** Handles a handshake answer or a notice for one of this member's publications. */
    void onResponse(final DirectBuffer frame, final int offset, final int length,
            final Header header) {
        if (!SealedFrameHeader.isResponse(frame, offset, length)) {
            sealing.reject();
            return;
        }
        for (final Lane lane : lanes) {
            if (lane.keys != null) {
                lane.keys.initiator.onResponse(frame, offset, length);
            }
        }
    }

    /** Sends the answer that a responder has ready. */
    void answer(final SealedStreamResponder responder, final long nowNs) {
        answersOut.send(responder.answer(), responder.unanswered(), responder.isAnswerRepeated(),
                nowNs);
        responder.onAnswered();
    }

    /** Returns the sink through which responders send their notices. */
    HandshakeFrameSender notices() {
        return notices;
    }

    private boolean sendNotice(final DirectBuffer frame, final int length) {
        final EncryptedPublication control = lanes[StreamIds.CONTROL].keys;
        return control != null && control.offer(frame, length);
    }

    /**
     * Records that the peer has authenticated with {@code key}. Retries the handshake on any stream
     * to it that still uses clear text.
     */
    void onProved(final TrustedKey key) {
        proved = key;
        for (final Lane lane : lanes) {
            if (lane.keys != null && lane.keys.isClear()) {
                lane.keys.initiator.callAgain(System.nanoTime());
            }
        }
        hurry();
    }

    /** The key that the peer has proved last; null if it has proved none, or sends clear text. */
    TrustedKey key() {
        return whyPeerIsClear() == null ? proved : null;
    }

    private String whyPeerIsClear() {
        final String control = images[StreamIds.CONTROL].whyClear();
        return control == null ? images[StreamIds.BULK].whyClear() : control;
    }

    /** Why messages to or from the peer travel in clear text; null if none do. */
    String whyClear() {
        for (final Lane lane : lanes) {
            if (lane.keys != null && lane.keys.isClear()) {
                return lane.keys.whyClear();
            }
        }
        return whyPeerIsClear();
    }

    void close() {
        answersOut.close();
        answersIn.close();
    }
}
