package io.quorate.locks;

import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.internal.locks.state.CoordinatorCommandApplier;

/** Checks the names of owners and locks, and watched keys. */
final class LockNameValidator {
    private LockNameValidator() {
    }

    /** Returns {@code text}; throws if it is empty or too long, calling it {@code what}. */
    static String check(final String what, final String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException(what + " must not be empty");
        }
        return checkLength(what, text);
    }

    /** Returns {@code text}; throws if it is too long, calling it {@code what}. */
    static String checkLength(final String what, final String text) {
        if (text.length() > CoordinatorCommandApplier.NAME_LENGTH_MAX) {
            throw new IllegalArgumentException(what + " must have "
                    + CoordinatorCommandApplier.NAME_LENGTH_MAX
                    + " characters or less, not " + text.length());
        }
        return text;
    }

    static WatchedKeys watchedPrefix(final String prefix) {
        return new WatchedKeys(checkLength("a prefix", prefix), true);
    }

    static WatchedKeys watchedKey(final String key) {
        return new WatchedKeys(check("a watched key", key), false);
    }
}
