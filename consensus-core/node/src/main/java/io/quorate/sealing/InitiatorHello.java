package io.quorate.sealing;

import io.quorate.security.LivenessLinkTokens;
import io.quorate.security.OwnKey;
import io.quorate.security.TrustedKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import org.agrona.DirectBuffer;

/** The first message of a handshake for one of the responder's keys, at the initiator. */
final class InitiatorHello {
    private final HandshakeParties route;
    private final TrustedKey responder;
    private final NoiseHandshake handshake;
    private final int keyId;
    private final DirectBuffer frame;

    /** What a valid answer yields. */
    record Outcome(SessionKeys keys, LivenessLinkTokens.Pair link) {
    }

    /** Computes it, which takes up to a millisecond. */
    InitiatorHello(final HandshakeParties route, final OwnKey own, final TrustedKey responder,
            final byte[] payload) {
        this.route = route;
        this.responder = responder;
        final OwnKey ephemeral = OwnKey.generate();
        keyId = ByteBuffer.wrap(ephemeral.publicKey().bytes()).getInt();
        try {
            handshake = new NoiseHandshake(route.prologue(keyId), own, responder.key());
            frame = SealedFrameHeader.of(SealedFrameHeader.HELLO, keyId,
                    SealedFrameHeader.hintOf(responder.key().bytes()),
                    handshake.writeFirst(ephemeral, payload));
        } catch (final GeneralSecurityException e) {
            throw new IllegalArgumentException("the listed key of member " + route.to()
                    + " is no usable public key; list the line that keygen has printed", e);
        }
    }

    int keyId() {
        return keyId;
    }

    DirectBuffer frame() {
        return frame;
    }

    /**
     * Derives the session keys from the answer to this HELLO; null if the answer is not the
     * responder's.
     */
    Outcome finish(final byte[] answer) {
        try {
            final NoiseHandshake finished = handshake.copy();
            final ByteBuffer payload = ByteBuffer.wrap(finished.readSecond(answer));
            final NoiseHandshake.Keys keys = finished.split();
            return payload.remaining() < 2 * Long.BYTES ? null : new Outcome(
                    new SessionKeys(keyId, keys.ofInitiator, keys.ofResponder, responder,
                            route.to()),
                    new LivenessLinkTokens.Pair(payload.getLong(), payload.getLong()));
        } catch (final GeneralSecurityException forged) {
            return null;
        }
    }
}
