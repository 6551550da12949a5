package io.quorate.internal.aeron.member;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.PublicationRequest;
import io.quorate.internal.aeron.driver.Registrations;
import io.quorate.internal.aeron.encryption.EncryptedPublication;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.Offers;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sealing.HandshakeFrameSender;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealedStreamResponder;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.TrustedKey;
import java.util.ArrayList;
import java.util.List;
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
        answersIn = Registrations.subscribe(connection.aeron(), channel,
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

    /**
     * Sends the answers to one peer's handshakes, each on a short-lived publication of its own. The
     * lasting publications cannot carry them: they may still lead to the peer's former process or
     * address, and only a finished handshake may replace them.
     */
    private static final class HandshakeReplySender {
        private static final int OPEN_MAX = 8;
        private static final int MTU = 256;
        private static final long LIFE_NS = TimeUnit.SECONDS.toNanos(1);
        private static final int LIFE_TENDS = 24;        // as well, or slow cycles never connect it
        private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(200);

        private final DriverConnection connection;
        private final Aeron aeron;
        private final MemberAddresses addresses;
        private final int peer;
        private final int streamId;
        private final List<Sending> open = new ArrayList<>();

        private static final class Sending {
            private final PublicationRequest pending;
            private final long requestedNs;
            private DirectBuffer frame;              // null once it is sent, or cannot be
            private ExclusivePublication publication;
            private int tends;

            Sending(final PublicationRequest pending, final DirectBuffer frame, final long nowNs) {
                this.pending = pending;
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
                open.add(new Sending(new PublicationRequest(aeron, channel.build(), streamId),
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
                    sending.publication = sending.pending.poll();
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
                sending.pending.cancel();
            } else {
                sending.publication.revoke();
            }
        }

        void close() {
            open.forEach(this::close);
            open.clear();
        }
    }
}
