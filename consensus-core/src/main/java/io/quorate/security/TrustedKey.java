package io.quorate.security;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * One line of a list of keys, such as {@code x25519:... alpha member 2}.
 *
 * @param key      the public key
 * @param name     its holder in logs, as the owner of sessions and for state machines: up to 64
 *                 letters, digits and {@code . _ @ -} of ASCII
 * @param right    what the holder may do
 * @param memberId the member that holds it; 0 unless the right is {@link Right#MEMBER}
 */
public record TrustedKey(PeerKey key, String name, Right right, int memberId) {
    /** The length of the longest name, in characters and in bytes. */
    public static final int NAME_LENGTH_MAX = 64;

    /** Checks the name, and that members have an id and clients have none. */
    public TrustedKey {
        Objects.requireNonNull(key, "key");
        if (!name.matches("[A-Za-z0-9._@-]{1," + NAME_LENGTH_MAX + "}")) {
            throw new KeyException("a name must have 1 to " + NAME_LENGTH_MAX + " characters, which"
                    + " may be ASCII letters, digits and . _ @ -; choose another name");
        }
        if (Objects.requireNonNull(right, "right") == Right.MEMBER ? memberId < 1 : memberId != 0) {
            throw wrongRight();
        }
    }

    /** Creates the list entry for a member's key. */
    public static TrustedKey member(final PeerKey key, final String name, final int memberId) {
        return new TrustedKey(key, name, Right.MEMBER, memberId);
    }

    /** Creates the list entry for a client's key. */
    public static TrustedKey client(final PeerKey key, final String name, final Right right) {
        return new TrustedKey(key, name, right, 0);
    }

    /**
     * Reads the line that {@link #toString} writes.
     *
     * @throws KeyException naming the part that is wrong
     */
    public static TrustedKey parse(final String line) {
        final String[] words = line.strip().split("\\s+", 3);
        final PeerKey key = PeerKey.parse(words[0]);
        if (words.length < 3) {
            throw new KeyException("a name and a right must follow the key, such as `shop write`");
        }
        if (words[2].matches("member\\s+[1-9]\\d{0,9}")) {
            final long id = Long.parseLong(words[2].replaceAll("\\D", ""));
            return member(key, words[1], id > Integer.MAX_VALUE ? 0 : (int) id);
        }
        return client(key, words[1], Stream.of(Right.values())
                .filter(right -> right.label().equals(words[2])).findAny()
                .orElseThrow(TrustedKey::wrongRight));
    }

    private static KeyException wrongRight() {
        return new KeyException("the right must be read, write, admin, or member with the"
                + " member's id, such as `member 2`");
    }

    /** Returns the right as it is written in a list of keys, with the id for a member. */
    String rightText() {
        return right == Right.MEMBER ? "member " + memberId : right.label();
    }

    /** The line for a list of keys. */
    @Override
    public String toString() {
        return key + " " + name + " " + rightText();
    }
}
