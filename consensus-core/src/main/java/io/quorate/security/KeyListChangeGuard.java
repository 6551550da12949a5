package io.quorate.security;

import io.quorate.Internal;

/** Decides for one user of a keyring whether a new list of keys may replace the one in force. */
@Internal
@FunctionalInterface
public interface KeyListChangeGuard {
    /** Accepts each list. */
    KeyListChangeGuard NONE = (current, next) -> null;

    /**
     * Decides whether {@code next} may replace {@code current}. Called on the thread that supplies
     * the new list.
     *
     * @return why it must not be used, and what to do; null if it may
     */
    String objection(KeyList current, KeyList next);
}
