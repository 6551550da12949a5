package io.quorate.internal.disk;

import java.security.SecureRandom;

/** Draws the random number that identifies a member's storage. Thread safe. */
public final class Identity {
    private Identity() {
    }

    /** Returns a random, non-zero identity for a new storage. */
    public static long draw() {
        final SecureRandom random = new SecureRandom();
        long identity = 0;
        while (identity == 0) {
            identity = random.nextLong();
        }
        return identity;
    }
}
