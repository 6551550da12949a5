package io.quorate.security;

import java.util.Base64;

/** The text of a key: its kind, a colon, and its 32 bytes in URL-safe Base64. */
final class KeyTextFormat {
    static final int KEY_BYTES = 32;
    static final String PUBLIC = "x25519:";
    static final String PRIVATE = "x25519-private:";

    private KeyTextFormat() {
    }

    static String format(final String kind, final byte[] key) {
        return kind + Base64.getUrlEncoder().withoutPadding().encodeToString(key);
    }

    /** Returns the bytes of a key whose text starts with {@code kind}; null for any other text. */
    static byte[] parse(final String kind, final String text) {
        if (!text.matches(kind + "[A-Za-z0-9_-]{43}")) {
            return null;
        }
        final byte[] key = Base64.getUrlDecoder().decode(text.substring(kind.length()));
        return format(kind, key).equals(text) ? key : null;
    }

    static byte[] copyOf(final byte[] key) {
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key has 32 bytes, not " + key.length);
        }
        return key.clone();
    }
}
