package io.quorate.internal.aeron.client;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.driver.DriverRunner;
import io.quorate.internal.aeron.encryption.EncryptedPublication;
import io.quorate.internal.aeron.encryption.HandshakeReturnAddress;
import io.quorate.internal.aeron.streams.ChunkedMessage;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealingContext;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The keys of a client's connection to one member. It makes the handshake of each publication, and
 * opens the replies. Anybody can send to the client's port, so only the image that brought the
 * answer counts, or the one before it, which may still bring late replies.
 */
final class ClientConnectionEncryption implements FragmentHandler {
    // A member with keys begins its replies with an answer or a notice. One that has connected back
    // and stays silent for so long has no keys.
    private static final long KEYLESS_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final SealingContext sealing;
    private final DriverRunner runner;
    private final long clusterId;
    private final int member;
    private final FragmentHandler replies;
    private final FragmentAssembler assembler =
            new FragmentAssembler(new ChunkedMessage.Assembler(this::onFrame));
    private EncryptedPublication keys;              // null before the publication is connected
    private EncryptedPublication formerKeys;
    private Image image;                         // on which the member replies; null if unknown
    private Image formerImage;
    private long imageSeenNs;
    private boolean takesClear;                  // until the first sealed reply
    private boolean isUnderWay;

    /** Passes the member's messages to {@code replies}. */
    ClientConnectionEncryption(final SealingContext sealing, final DriverRunner runner,
            final long clusterId, final int member, final FragmentHandler replies) {
        this.sealing = sealing;
        this.runner = runner;
        this.clusterId = clusterId;
        this.member = member;
        this.replies = replies;
    }

    /** The keys of the present publication; null before {@link #tend} has seen it. */
    EncryptedPublication keys() {
        return keys;
    }

    /** Drops the keys for sending, as their publication is replaced. */
    void reset() {
        if (keys != null) {
            if (formerImage != null) {
                assembler.freeSessionBuffer(formerImage.sessionId());
            }
            formerKeys = keys;
            formerImage = image;
        }
        keys = null;
        image = null;
        takesClear = false;
        isUnderWay = false;
    }

    /** Continues the handshake of a connected publication. */
    void tend(final ExclusivePublication publication, final Subscription subscription,
            final String endpoint, final long nowNs) {
        if (keys == null) {
            keys = new EncryptedPublication(sealing, runner, publication,
                    new HandshakeParties(clusterId, HandshakeParties.CLIENT, member,
                            StreamIds.CLIENTS, publication.sessionId()),
                    new HandshakeReturnAddress(endpoint, subscription.streamId()), nowNs);
        }
        if (image == null && sealing.acceptsClear()) {
            findImage(subscription, nowNs);
        }
        isUnderWay = keys.tend(nowNs, image != null && nowNs - imageSeenNs > KEYLESS_NS);
        takesClear |= keys.isClear();
    }

    /**
     * Finds the image that carries the replies to the current publication. That image must be newer
     * than the publication.
     */
    private void findImage(final Subscription subscription, final long nowNs) {
        for (int i = 0; i < subscription.imageCount(); i++) {
            if (subscription.imageAtIndex(i).correlationId() > keys.publication.registrationId()) {
                image = subscription.imageAtIndex(i);
                imageSeenNs = nowNs;
            }
        }
    }

    /** Whether {@link #tend} should be called again at once. */
    boolean isUnderWay() {
        return isUnderWay;
    }

    /** Whether requests can be sent, and their replies can arrive. */
    boolean isReady() {
        return image != null && !image.isClosed() && (keys.isSealed() || keys.isClear());
    }

    /** Whether this connection is over, so that a new publication is needed. */
    boolean hasEnded() {
        return keys != null && (keys.isSpent() || image != null && image.isClosed());
    }

    /** Whether the reply address must also be sent in clear text, after the HELLO. */
    boolean needsConnect() {
        return sealing.acceptsClear() && image == null && keys != null
                && (keys.isClear() || keys.initiator.hasCalled());
    }

    /**
     * Returns a problem with keys that could explain why the member does not answer; null if there
     * is none.
     */
    String whySilent() {
        if (sealing.acceptsClear() || keys == null) {
            return null;
        }
        final String known = keys.initiator.whyNoKeys();
        return known != null ? known : "it does not answer the handshake; unless it is still"
                + " starting or overloaded, check that it has security enabled, that its"
                + " security.keys lists " + sealing.keyring().own().publicKey() + ", and that this"
                + " client's security.keys lists the member's current key";
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        final Image from = (Image) header.context();
        if (from == image || from == formerImage) {
            assembler.onFragment(buffer, offset, length, header);
        } else if (SealedFrameHeader.isResponse(buffer, offset, length)) {
            onResponse(buffer, offset, length, from);
        } else {
            sealing.reject();
        }
    }

    private void onResponse(final DirectBuffer frame, final int offset, final int length,
            final Image from) {
        if (keys != null && keys.initiator.onResponse(frame, offset, length) && !keys.isSealed()) {
            image = from;
            imageSeenNs = System.nanoTime();
        }
        isUnderWay = keys != null;
    }

    private void onFrame(final DirectBuffer frame, final int offset, final int length,
            final Header header) {
        final boolean isPresent = header.context() == image;
        final EncryptedPublication named = isPresent ? keys : formerKeys;
        final int opened = named.initiator.open(frame, offset, length);
        if (opened >= 0) {
            takesClear &= !isPresent;
            pass(sealing.opened(), 0, opened, header);
        } else if (SealedFrameHeader.isResponse(frame, offset, length)) {
            onResponse(frame, offset, length, (Image) header.context());
        } else if ((isPresent ? takesClear : named.isClear())
                && SealedFrameHeader.isClear(frame, offset, length)) {
            pass(frame, offset, length, header);
        } else {
            sealing.reject();
        }
    }

    private void pass(final DirectBuffer message, final int offset, final int length,
            final Header header) {
        if (sealing.isFrom(member, message, offset, length)) {
            replies.onFragment(message, offset, length, header);
        }
    }
}
