package io.quorate.sealing;

import io.quorate.security.Keyring;
import io.quorate.security.LivenessLinkTokens;
import io.quorate.security.OwnKey;
import io.quorate.security.TrustedKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import org.agrona.DirectBuffer;

/** What a responder makes of a HELLO: keys and the frame that answers it, or a refusal. */
final class HandshakeAnswer {
    final int keyId;
    /** Null if the HELLO is refused. */
    SessionKeys keys;
    /** The ANSWER; or a notice, or null, if the HELLO is refused. */
    DirectBuffer frame;
    /** What the initiator has sealed into its HELLO. */
    byte[] payload;
    /** Why it is refused, for the operator. */
    String refusal;

    /** Computes it, which takes up to a millisecond. */
    HandshakeAnswer(final SealingContext sealing, final HandshakeParties route, final int keyId,
            final byte[] hello) {
        this.keyId = keyId;
        final Keyring keyring = sealing.keyring();
        try {
            final NoiseHandshake handshake = new NoiseHandshake(route.prologue(keyId),
                    keyring.own(), keyring.own().publicKey());
            payload = handshake.readFirst(hello);
            final TrustedKey initiator = keyring.list().find(handshake.remote());
            if (initiator == null) {
                refuse("its key is not listed: " + handshake.remote());
            } else if (!route.isOfClient() && initiator.memberId() != route.from()) {
                refuse("the key of " + initiator.name() + " is not listed for member "
                        + route.from());
            } else if (sealing.isNewHello(ByteBuffer.wrap(hello).getLong())) {
                accept(handshake, initiator, route, keyring.linkNumbers());
            } else {
                refusal = "it repeats a handshake of " + initiator.name();
            }
        } catch (final GeneralSecurityException unreadable) {
            refusal = "its handshake is damaged, or was made for another cluster or connection";
        }
    }

    private void refuse(final String reason) {
        refusal = reason;
        frame = SealedFrameHeader.of(SealedFrameHeader.NOTICE, keyId, SealedFrameHeader.NOT_LISTED,
                new byte[0]);
    }

    private void accept(final NoiseHandshake handshake, final TrustedKey initiator,
            final HandshakeParties route, final LivenessLinkTokens numbers)
            throws GeneralSecurityException {
        final LivenessLinkTokens.Pair link = numbers.give(initiator.key(), route.from());
        frame = SealedFrameHeader.of(SealedFrameHeader.ANSWER, keyId, 0,
                handshake.writeSecond(OwnKey.generate(),
                        ByteBuffer.allocate(2 * Long.BYTES).putLong(link.ofWatcher())
                                .putLong(link.ofMember()).array()));
        final NoiseHandshake.Keys both = handshake.split();
        keys = new SessionKeys(keyId, both.ofResponder, both.ofInitiator, initiator, route.from());
    }
}
