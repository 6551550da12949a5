package io.quorate.security;

import java.util.Arrays;

/** A public X25519 key, by which a member or a client is known to others. Immutable. */
public final class PeerKey {
    private final byte[] bytes;

    private PeerKey(final byte[] bytes) {
        this.bytes = bytes;
    }

    /** The key with those 32 bytes, in the order of RFC 7748. */
    public static PeerKey of(final byte[] bytes) {
        return new PeerKey(KeyTextFormat.copyOf(bytes));
    }

    /**
     * Reads the text that {@link #toString} writes.
     *
     * @throws KeyException if it is no public key
     */
    public static PeerKey parse(final String text) {
        final byte[] bytes = KeyTextFormat.parse(KeyTextFormat.PUBLIC, text);
        if (bytes == null) {
            throw new KeyException(text.startsWith(KeyTextFormat.PRIVATE)
                    ? "this is a private key; remove it, and use the line that keygen printed"
                    : "this is not a public key; expected " + KeyTextFormat.PUBLIC + " followed by"
                            + " 43 characters, as keygen prints it");
        }
        return new PeerKey(bytes);
    }

    /** Returns a copy of this key's 32 bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof PeerKey key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns this key's kind and bytes as text, as a list of keys has them. */
    @Override
    public String toString() {
        return KeyTextFormat.format(KeyTextFormat.PUBLIC, bytes);
    }
}
