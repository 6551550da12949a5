package io.quorate.internal.sealing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.security.OwnKey;
import io.quorate.security.PeerKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * One side of {@code Noise_IK_25519_AESGCM_SHA256}. Sections are those of the Noise specification.
 * <pre>
 *   &lt;- s
 *   ...
 *   -&gt; e, es, s, ss
 *   &lt;- e, ee, se
 * </pre>
 * A message that is damaged or not meant for these keys throws a {@link GeneralSecurityException},
 * and leaves the state useless: read from a {@link #copy} if another message may follow.
 */
final class NoiseHandshake {
    static final int KEY_LENGTH = 32;
    static final int TAG_LENGTH = 16;
    /** The lengths of the two messages without a payload. */
    static final int FIRST_LENGTH = 2 * KEY_LENGTH + 2 * TAG_LENGTH;
    static final int SECOND_LENGTH = KEY_LENGTH + TAG_LENGTH;

    private static final byte[] NAME =
            Arrays.copyOf("Noise_IK_25519_AESGCM_SHA256".getBytes(US_ASCII), KEY_LENGTH);

    private final OwnKey own;
    private OwnKey ephemeral;
    private byte[] remote;
    private byte[] remoteEphemeral;
    private byte[] chainingKey = NAME;
    private byte[] hash = NAME;
    private byte[] key;
    private long nonce;

    /** The keys for the frames of each direction. */
    static final class Keys {
        final byte[] ofInitiator;
        final byte[] ofResponder;

        private Keys(final byte[][] both) {
            ofInitiator = both[0];
            ofResponder = both[1];
        }
    }

    private NoiseHandshake(final OwnKey own) {
        this.own = own;
    }

    /** Begins a handshake. Both sides must give the same prologue and responder's key. */
    NoiseHandshake(final byte[] prologue, final OwnKey own, final PeerKey responder)
            throws GeneralSecurityException {
        this(own);
        remote = responder.bytes();              // a responder learns its peer's key later
        mixHash(prologue);
        mixHash(remote);
    }

    /** Returns a copy of the state of an initiator that has written the first message. */
    NoiseHandshake copy() {
        final NoiseHandshake copy = new NoiseHandshake(own);
        copy.ephemeral = ephemeral;
        copy.remote = remote;
        copy.chainingKey = chainingKey;
        copy.hash = hash;
        return copy;
    }

    byte[] writeFirst(final OwnKey fresh, final byte[] payload) throws GeneralSecurityException {
        final ByteBuffer message = ByteBuffer.allocate(FIRST_LENGTH + payload.length);
        message.put(useEphemeral(fresh));
        mixKey(ephemeral, remote);
        message.put(encryptAndHash(own.publicKey().bytes()));
        mixKey(own, remote);
        return message.put(encryptAndHash(payload)).array();
    }

    /**
     * Reads the first handshake message and returns its payload. From then on {@link #remote} is
     * the initiator's key.
     */
    byte[] readFirst(final byte[] message) throws GeneralSecurityException {
        final int payloadAt = FIRST_LENGTH - TAG_LENGTH;
        readEphemeral(message, FIRST_LENGTH);
        mixKey(own, remoteEphemeral);
        remote = decryptAndHash(Arrays.copyOfRange(message, KEY_LENGTH, payloadAt));
        mixKey(own, remote);
        return decryptAndHash(Arrays.copyOfRange(message, payloadAt, message.length));
    }

    byte[] writeSecond(final OwnKey fresh, final byte[] payload) throws GeneralSecurityException {
        final ByteBuffer message = ByteBuffer.allocate(SECOND_LENGTH + payload.length);
        message.put(useEphemeral(fresh));
        mixKey(ephemeral, remoteEphemeral);
        mixKey(ephemeral, remote);
        return message.put(encryptAndHash(payload)).array();
    }

    /** Reads the second handshake message and returns its payload. */
    byte[] readSecond(final byte[] message) throws GeneralSecurityException {
        readEphemeral(message, SECOND_LENGTH);
        mixKey(ephemeral, remoteEphemeral);
        mixKey(own, remoteEphemeral);
        return decryptAndHash(Arrays.copyOfRange(message, KEY_LENGTH, message.length));
    }

    /** Derives the keys, after the second message (§5.2). */
    Keys split() throws GeneralSecurityException {
        return new Keys(hkdf(new byte[0]));
    }

    PeerKey remote() {
        return PeerKey.of(remote);
    }

    /** The hash of everything that was sent. */
    byte[] hash() {
        return hash;
    }

    private byte[] useEphemeral(final OwnKey fresh) throws GeneralSecurityException {
        ephemeral = fresh;
        mixHash(fresh.publicKey().bytes());
        return fresh.publicKey().bytes();
    }

    private void readEphemeral(final byte[] message, final int lengthMin)
            throws GeneralSecurityException {
        if (message.length < lengthMin) {
            throw new GeneralSecurityException("a handshake message is too short");
        }
        remoteEphemeral = Arrays.copyOf(message, KEY_LENGTH);
        mixHash(remoteEphemeral);
    }

    private void mixHash(final byte[] data) throws GeneralSecurityException {
        final MessageDigest digest = MessageDigest.getInstance("SHA-256");
        digest.update(hash);
        hash = digest.digest(data);
    }

    private void mixKey(final OwnKey ours, final byte[] theirs) throws GeneralSecurityException {
        final byte[][] derived;
        try {
            derived = hkdf(ours.agree(theirs));
        } catch (final IllegalArgumentException lowOrder) {
            throw new InvalidKeyException(lowOrder);
        }
        chainingKey = derived[0];
        key = derived[1];
        nonce = 0;
    }

    /** Two outputs of HKDF with the chaining key as salt (§4.3). */
    private byte[][] hkdf(final byte[] input) throws GeneralSecurityException {
        final byte[] both = KDF.getInstance("HKDF-SHA256").deriveData(HKDFParameterSpec.ofExtract()
                .addSalt(chainingKey).addIKM(input).thenExpand(null, 2 * KEY_LENGTH));
        return new byte[][] {Arrays.copyOf(both, KEY_LENGTH),
            Arrays.copyOfRange(both, KEY_LENGTH, both.length)};
    }

    private byte[] encryptAndHash(final byte[] plain) throws GeneralSecurityException {
        final byte[] sealed = cipher(Cipher.ENCRYPT_MODE).doFinal(plain);
        mixHash(sealed);
        return sealed;
    }

    private byte[] decryptAndHash(final byte[] sealed) throws GeneralSecurityException {
        final byte[] plain = cipher(Cipher.DECRYPT_MODE).doFinal(sealed);
        mixHash(sealed);
        return plain;
    }

    private Cipher cipher(final int mode) throws GeneralSecurityException {
        final Cipher cipher = Cipher.getInstance(FrameCipher.TRANSFORMATION);
        final byte[] iv = ByteBuffer.allocate(FrameCipher.NONCE_LENGTH).putInt(0).putLong(nonce++)
                .array();
        cipher.init(mode, new SecretKeySpec(key, "AES"),
                new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, iv));
        cipher.updateAAD(hash);
        return cipher;
    }
}
