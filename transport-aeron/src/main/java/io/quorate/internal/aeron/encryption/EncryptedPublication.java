package io.quorate.internal.aeron.encryption;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.quorate.internal.aeron.driver.DriverRunner;
import io.quorate.internal.aeron.streams.Offers;
import io.quorate.internal.sealing.HandshakeFrameSender;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedStreamInitiator;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/**
 * The keys of one Aeron publication, from its first handshake to its end. Nothing is sent before
 * there are keys. Under {@code security = accepted} it goes on in clear text once it is known that
 * the two ends have no keys in common, and is sealed as soon as they have. It never goes back.
 */
public final class EncryptedPublication implements HandshakeFrameSender {
    public final ExclusivePublication publication;
    public final SealedStreamInitiator initiator;
    private final SealingContext sealing;
    private final DriverRunner runner;
    private final HandshakeParties route;
    private final boolean acceptsClear;
    private boolean isClear;
    private boolean wasSealed;

    /** The route's session is that of the publication. */
    public EncryptedPublication(final SealingContext sealing, final DriverRunner runner,
            final ExclusivePublication publication, final HandshakeParties route,
            final HandshakeReturnAddress address, final long nowNs) {
        this.sealing = sealing;
        this.runner = runner;
        this.publication = publication;
        this.route = route;
        acceptsClear = sealing.acceptsClear();
        initiator = new SealedStreamInitiator(sealing, route, address.encode(), nowNs);
    }

    /**
     * Does the next steps of a handshake.
     *
     * @param seemsKeyless whether the other end behaves like one with {@code security = off}
     * @return whether it should be called again at once
     */
    public boolean tend(final long nowNs, final boolean seemsKeyless) {
        final boolean isUnderWay = initiator.tend(nowNs, this);
        if (isSealed()) {
            wasSealed = true;
            isClear = false;
        } else if (acceptsClear && !wasSealed && !isClear
                && (initiator.whyNoKeys() != null || seemsKeyless && initiator.hasCalled())) {
            isClear = true;
            sealing.keyring().linkNumbers().remove(route.clusterId(), route.from(), route.to());
            if (initiator.whyNoKeys() == null) {
                initiator.keepQuiet();
            }
        }
        return isUnderWay;
    }

    public boolean isSealed() {
        return initiator.peer() != null;
    }

    public boolean isClear() {
        return isClear;
    }

    /**
     * Returns whether this publication must be replaced: it has lost its keys, and only a new
     * publication may fall back to clear text.
     */
    public boolean isSpent() {
        return acceptsClear && wasSealed && (!isSealed() || initiator.whyNoKeys() != null);
    }

    /** Returns why this publication sends clear text. */
    public String whyClear() {
        final String known = initiator.whyNoKeys();
        return known == null ? "it has security = off" : known;
    }

    /**
     * Seals and sends a message; returns the result of Aeron's offer. Call it only if
     * {@link #isSealed}.
     */
    public long offer(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (publication.availableWindow() <= 0 && publication.isConnected()) {
            return Publication.BACK_PRESSURED;   // saves the sealing
        }
        final int sealed =
                initiator.seal(message.buffer(), message.fixedLength(), body, offset, length);
        return Offers.offer(publication, sealing.sealed(), sealed);
    }

    @Override
    public boolean offer(final DirectBuffer frame, final int length) {
        final boolean isSent = Offers.offer(publication, frame, length) > 0;
        if (isSent) {
            runner.onOffered(route.to());
        }
        return isSent;
    }
}
