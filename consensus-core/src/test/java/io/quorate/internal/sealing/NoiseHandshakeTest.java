package io.quorate.internal.sealing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.security.OwnKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * The published vector of {@code Noise_IK_25519_AESGCM_SHA256}, from {@code vectors/cacophony.txt}
 * of github.com/haskell-cryptography/cacophony at 8ee9d41e (public domain).
 */
class NoiseHandshakeTest {
    private static final byte[] PROLOGUE = hex("4a6f686e2047616c74");
    private static final OwnKey INITIATOR =
            key("e61ef9919cde45dd5f82166404bd08e38bceb5dfdfded0a34c8df7ed542214d1");
    private static final OwnKey INITIATOR_EPHEMERAL =
            key("893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a");
    private static final OwnKey RESPONDER =
            key("4a3acbfdb163dec651dfa3194dece676d437029c62a408b4c5ea9114246e4893");
    private static final OwnKey RESPONDER_EPHEMERAL =
            key("bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b");
    private static final byte[] HASH =
            hex("669c8640d9e42a3cda2f232f78597ceefb01daa6e3df81181ccce6fc6b5026bf");
    private static final byte[] FIRST_PAYLOAD = hex("4c756477696720766f6e204d69736573");
    private static final byte[] FIRST =
            hex("ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c7944"
                    + "4e417bc55c7a8166c993356c1be41ef67818a292426f301556c7f26b21d25ddb"
                    + "097153891a9a956cff47b83e63ad8d701c1342c209cff1ca5ecd43402762ac24"
                    + "9e3bd3a4c0a145fe07cb5dae28ea13a3");
    private static final byte[] SECOND_PAYLOAD = hex("4d757272617920526f746862617264");
    private static final byte[] SECOND =
            hex("95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f144808843"
                    + "af2ccf9972e22afc67aeafcd25162f7f98c363b7762e3e4cb7d272e39f27a5");
    /** Payload and ciphertext; the initiator and the responder take turns. */
    private static final String[][] FRAMES = {
        {"462e20412e20486179656b", "66acfc92e3197de166809e6d4d5d003dcc819a84bc3522ca53c9d9"},
        {"4361726c204d656e676572", "71f89aa6533a6de70b0826864dd75f60806ee40170c16290189eb3"},
        {"4a65616e2d426170746973746520536179",
            "4795a3423550c8bf00386bd496a3e2c76c10669d2a75ab8f79b5094c5412a25705"},
        {"457567656e2042f6686d20766f6e2042617765726b",
            "aa0bb39097555c918e40be82abc2b909eb79d9eb87adb07e268fc37323a6cf904fd01fb391"},
    };

    private static byte[] hex(final String text) {
        return HexFormat.of().parseHex(text);
    }

    private static OwnKey key(final String text) {
        return OwnKey.of(hex(text));
    }

    private static NoiseHandshake side(final OwnKey own) throws GeneralSecurityException {
        return new NoiseHandshake(PROLOGUE, own, RESPONDER.publicKey());
    }

    @Test
    void theInitiatorAgreesWithThePublishedVector() throws GeneralSecurityException {
        final NoiseHandshake initiator = side(INITIATOR);

        assertArrayEquals(FIRST, initiator.writeFirst(INITIATOR_EPHEMERAL, FIRST_PAYLOAD));
        final NoiseHandshake finished = initiator.copy();
        assertArrayEquals(SECOND_PAYLOAD, finished.readSecond(SECOND));
        assertArrayEquals(HASH, finished.hash());
        assertSealsAsPublished(finished.split());
    }

    @Test
    void theResponderAgreesWithThePublishedVector() throws GeneralSecurityException {
        final NoiseHandshake responder = side(RESPONDER);

        assertArrayEquals(FIRST_PAYLOAD, responder.readFirst(FIRST));
        assertEquals(INITIATOR.publicKey(), responder.remote());
        assertArrayEquals(SECOND, responder.writeSecond(RESPONDER_EPHEMERAL, SECOND_PAYLOAD));
        assertArrayEquals(HASH, responder.hash());
        assertSealsAsPublished(responder.split());
    }

    @Test
    void anEphemeralKeyOfSmallOrderIsRefused() {
        final byte[] withZeros = FIRST.clone();
        Arrays.fill(withZeros, 0, NoiseHandshake.KEY_LENGTH, (byte) 0);

        assertThrows(GeneralSecurityException.class, () -> side(RESPONDER).readFirst(withZeros));
    }

    private static void assertSealsAsPublished(final NoiseHandshake.Keys keys)
            throws GeneralSecurityException {
        final FrameCipher[] senders =
                {new FrameCipher(1, keys.ofInitiator), new FrameCipher(1, keys.ofResponder)};
        final FrameCipher.Buffers buffers = new FrameCipher.Buffers();
        for (int i = 0; i < FRAMES.length; i++) {
            final UnsafeBuffer payload = new UnsafeBuffer(hex(FRAMES[i][0]));
            final int length =
                    senders[i % 2].seal(payload, 4, payload, 4, payload.capacity() - 4, buffers);
            assertEquals(FRAMES[i][1], HexFormat.of().formatHex(buffers.output.byteArray(),
                    SealedFrameHeader.LENGTH + Long.BYTES, length));
        }
    }
}
