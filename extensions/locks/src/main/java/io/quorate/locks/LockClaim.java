package io.quorate.locks;

/**
 * A session's place in the queue of a lock or leadership.
 *
 * @param session the {@link Session#id}
 * @param token   the fencing token; 0 while it waits
 */
public record LockClaim(String lock, long session, String owner, long token) {
    /** Whether the session holds the lock; otherwise it waits for it. */
    public boolean isHeld() {
        return token != 0;
    }
}
