package io.quorate.locks;

import io.quorate.internal.abilities.Shard;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.internal.locks.state.CoordinatorCommandApplier;
import io.quorate.internal.locks.state.CoordinatorPlacement;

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

    /** Returns a lock's name; throws if it is invalid, or belongs to another shard. */
    static String lockIn(final Shard shard, final String name) {
        require(CoordinatorPlacement.refusalOfLock(shard, check("a lock's name", name)), name);
        return name;
    }

    /** Returns {@code keys}; throws if they are one key that belongs to another shard. */
    static WatchedKeys keysIn(final Shard shard, final WatchedKeys keys) {
        require(CoordinatorPlacement.refusalOfWatch(shard, keys), keys.text());
        return keys;
    }

    private static void require(final String refusal, final String name) {
        if (refusal != null) {
            throw new IllegalArgumentException("'" + name + "' is refused: " + refusal);
        }
    }

    static WatchedKeys watchedPrefix(final String prefix) {
        return new WatchedKeys(checkLength("a prefix", prefix), true);
    }

    static WatchedKeys watchedKey(final String key) {
        return new WatchedKeys(check("a watched key", key), false);
    }
}
