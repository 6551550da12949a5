package io.quorate.locks;

import java.nio.charset.StandardCharsets;

/** A key that was put or removed, as a {@link Watcher} learns of it. */
public final class Change {
    private final String key;
    private final byte[] bytes;
    private final long version;

    Change(final String key, final byte[] bytes, final long version) {
        this.key = key;
        this.bytes = bytes;
        this.version = version;
    }

    /** The key, read as UTF-8. */
    public String key() {
        return key;
    }

    /** The new value, read as UTF-8; null if the key was removed. */
    public String value() {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** The new value; null if the key was removed. */
    public byte[] bytes() {
        return bytes;
    }

    /** Whether the key was removed: by a delete, with its session, or after its time. */
    public boolean isRemoval() {
        return bytes == null;
    }

    /**
     * Returns the version from which a later watch of the same keys can resume. Within a
     * {@link State}, all changes but the last have version 0, which restarts a watch with the whole
     * state.
     */
    public long version() {
        return version;
    }

    @Override
    public String toString() {
        return isRemoval() ? key + " removed" : key + " = " + value();
    }
}
