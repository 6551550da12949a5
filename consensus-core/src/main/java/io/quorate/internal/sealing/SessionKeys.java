package io.quorate.internal.sealing;

import io.quorate.security.KeyList;
import io.quorate.security.TrustedKey;
import java.security.GeneralSecurityException;

/** What one handshake has yielded: a cipher for each direction, and who is at the other end. */
final class SessionKeys {
    final FrameCipher sending;
    final FrameCipher receiving;
    private final int peerId;
    private TrustedKey peer;

    /**
     * For a peer that speaks as the member {@code peerId}, or as a {@link HandshakeParties#CLIENT}.
     */
    SessionKeys(final int keyId, final byte[] sendingKey, final byte[] receivingKey,
            final TrustedKey peer, final int peerId) throws GeneralSecurityException {
        sending = new FrameCipher(keyId, sendingKey);
        receiving = new FrameCipher(keyId, receivingKey);
        this.peer = peer;
        this.peerId = peerId;
    }

    /** Whether {@code keys} is not null and has the id {@code keyId}. */
    static boolean match(final SessionKeys keys, final int keyId) {
        return keys != null && keys.id() == keyId;
    }

    /**
     * Returns {@code keys} if {@code list} still trusts their peer, else null. Also refreshes the
     * peer's entry from that list.
     */
    static SessionKeys ifListed(final SessionKeys keys, final KeyList list) {
        final TrustedKey listed = keys == null ? null : list.find(keys.peer.key());
        if (listed == null || keys.peerId != HandshakeParties.CLIENT
                && listed.memberId() != keys.peerId) {
            return null;
        }
        keys.peer = listed;
        return keys;
    }

    int id() {
        return sending.keyId();
    }

    TrustedKey peer() {
        return peer;
    }
}
