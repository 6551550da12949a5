package io.quorate.locks;

import java.nio.charset.StandardCharsets;

/** A key that was put or removed, as a {@link Watcher} learns of it. */
public final class Change {
    /** Not 0, because a watcher that resumes from it has some keys already. */
    static final long WITHIN_STATE = -1;

    private final byte[] key;
    private final byte[] bytes;
    private final long version;

    Change(final byte[] key, final byte[] bytes, final long version) {
        this.key = key;
        this.bytes = bytes;
        this.version = version;
    }

    /** The key, read as UTF-8. */
    public String key() {
        return new String(key, StandardCharsets.UTF_8);
    }

    /** The key as it is stored. Use it for keys that may not be UTF-8. */
    public byte[] keyBytes() {
        return key.clone();
    }

    /** The new value, read as UTF-8; null if the key was removed. */
    public String value() {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** The new value; null if the key was removed. */
    public byte[] bytes() {
        return bytes;
    }

    /** Whether the key was removed: deleted, expired, or gone with its session. */
    public boolean isRemoval() {
        return bytes == null;
    }

    /**
     * Returns this change's version, from which a later watch can resume. In a {@link State} only
     * the last change has one; the others have -1, from which a watch resumes as after missed
     * changes.
     */
    public long version() {
        return version;
    }

    @Override
    public String toString() {
        return isRemoval() ? key() + " removed" : key() + " = " + value();
    }
}
