package io.quorate.security;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.List;
import javax.crypto.KeyAgreement;

/**
 * The private X25519 key of a member or a client. The secret leaves this object only by
 * {@link #store}. Immutable; any thread may use it.
 */
public final class OwnKey {
    private static final String CURVE = "X25519";
    private static final byte BASE_POINT = 9;

    private final byte[] secret;
    private final PeerKey publicKey;

    private OwnKey(final byte[] secret) {
        this.secret = secret;
        final byte[] basePoint = new byte[KeyTextFormat.KEY_BYTES];
        basePoint[0] = BASE_POINT;
        publicKey = PeerKey.of(agree(basePoint));
    }

    /** Generates a new random private key. */
    public static OwnKey generate() {
        final byte[] secret = new byte[KeyTextFormat.KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        return new OwnKey(secret);
    }

    /** The key with those 32 secret bytes, in the order of RFC 7748. */
    public static OwnKey of(final byte[] secret) {
        return new OwnKey(KeyTextFormat.copyOf(secret));
    }

    /**
     * Parses the text of a private key's file, for example as a secret store returns it.
     *
     * @throws KeyException if it is not one private key
     */
    public static OwnKey parse(final String text) {
        final List<String> lines = text.lines().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
        final byte[] secret =
                lines.size() == 1 ? KeyTextFormat.parse(KeyTextFormat.PRIVATE, lines.get(0)) : null;
        if (secret == null) {
            throw new KeyException("this is not a private key; generate one with"
                    + " `quorate keygen FILE`");
        }
        return new OwnKey(secret);
    }

    /**
     * Reads a file that {@link #store} or {@code quorate keygen} has written.
     *
     * @throws KeyException if it cannot be read, is no private key, or is open to everybody
     */
    public static OwnKey load(final Path file) {
        final String text = KeyFiles.readSecret(file);
        try {
            return parse(text);
        } catch (final KeyException e) {
            throw new KeyException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Writes the key to a new file that only its owner may read, and syncs it.
     *
     * @throws KeyException if the file exists or cannot be written
     */
    public void store(final Path file) {
        KeyFiles.writeSecret(file, "# A private key of Quorate: keep it secret. Its public key is\n"
                + "# " + publicKey + "\n" + KeyTextFormat.format(KeyTextFormat.PRIVATE, secret)
                + "\n");
    }

    /** Returns the public key, which others put on their lists of trusted keys. */
    public PeerKey publicKey() {
        return publicKey;
    }

    /**
     * Computes the 32-byte shared secret of this key and the public key {@code theirs} (RFC 7748).
     *
     * @throws IllegalArgumentException if the public key is a point of small order
     */
    public byte[] agree(final byte[] theirs) {
        final byte[] littleEndian = KeyTextFormat.copyOf(theirs);
        final byte[] bigEndian = new byte[littleEndian.length];
        for (int i = 0; i < bigEndian.length; i++) {
            bigEndian[i] = littleEndian[littleEndian.length - 1 - i];
        }
        bigEndian[0] &= 0x7F;                            // the RFC ignores the highest bit
        try {
            final KeyFactory keys = KeyFactory.getInstance(CURVE);
            final KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
            agreement.init(keys.generatePrivate(
                    new XECPrivateKeySpec(NamedParameterSpec.X25519, secret)));
            agreement.doPhase(keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519,
                    new BigInteger(1, bigEndian))), true);
            return agreement.generateSecret();
        } catch (final InvalidKeyException e) {
            throw new IllegalArgumentException("the public key is a point of small order", e);
        } catch (final GeneralSecurityException e) {
            throw new KeyException("this JVM has no X25519; enable its provider SunEC", e);
        }
    }

    /** Names the public key only. */
    @Override
    public String toString() {
        return "the private key of " + publicKey;
    }
}
