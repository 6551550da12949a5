package io.quorate.internal.locks.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

/** What a watch covers: one key, or all keys with a prefix. */
public record WatchedKeys(String text, boolean isPrefix) {
    /** Decodes what {@link #encode} has written; accepts any text. */
    public static WatchedKeys decode(final String name) {
        return new WatchedKeys(name.isEmpty() ? "" : name.substring(name.offsetByCodePoints(0, 1)),
                !name.startsWith("="));
    }

    /** Encodes these keys for the name field of a {@link CoordinatorRequest}. */
    public String encode() {
        return (isPrefix ? "*" : "=") + text;
    }

    public byte[] bytes() {
        return text.getBytes(UTF_8);
    }

    @Override
    public String toString() {
        return (isPrefix ? "the prefix '" : "the key '") + text + "'";
    }
}
