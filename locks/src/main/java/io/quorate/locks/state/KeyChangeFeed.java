package io.quorate.locks.state;

import io.quorate.locks.protocol.KeyChange;
import io.quorate.locks.protocol.WatchedKeys;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The recent changes of watched keys, shared by all their watchers, whose topic it is. */
final class KeyChangeFeed {
    final WatchedKeys keys;
    final long deadline;
    private final NavigableMap<Long, KeyChange> changes = new TreeMap<>();
    private long base;                           // all changes after this version are here

    KeyChangeFeed(final WatchedKeys keys, final long deadline, final long base) {
        this.keys = keys;
        this.deadline = deadline;
        this.base = base;
    }

    long base() {
        return base;
    }

    /** Returns the version of the current state of this feed's keys. */
    long version() {
        return changes.isEmpty() ? base : changes.lastKey();
    }

    /**
     * Returns whether a watcher can resume from {@code version}, which must be one that this feed
     * has issued and still keeps.
     */
    boolean knows(final long version) {
        return version == base || changes.containsKey(version);
    }

    Collection<KeyChange> after(final long version) {
        return changes.tailMap(version, false).values();
    }

    void add(final KeyChange change) {
        changes.put(change.version(), change);
    }

    /**
     * Drops the feed's oldest change, which has {@code version}; does nothing if the feed lacks it.
     */
    void drop(final long version) {
        if (changes.remove(version) != null) {
            base = version;
        }
    }
}
