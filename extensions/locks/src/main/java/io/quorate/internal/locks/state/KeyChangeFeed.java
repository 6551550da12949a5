package io.quorate.internal.locks.state;

import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.WatchedKeys;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The recent changes of watched keys, shared by all their watchers, whose topic it is. */
final class KeyChangeFeed {
    final WatchedKeys keys;
    final long deadline;
    /** The id of each subscriber's deadline. Empty if all are anonymous, or if it is idle. */
    final NavigableMap<Long, Long> subscribers = new TreeMap<>();
    /** The version at which the last subscriber has left; 0 while the feed has one. */
    long idleSince;
    private final NavigableMap<Long, KeyChange> changes = new TreeMap<>();
    private long base;                           // all changes after this version are here

    KeyChangeFeed(final WatchedKeys keys, final long deadline, final long base) {
        this.keys = keys;
        this.deadline = deadline;
        this.base = base;
    }

    /** Whether only clients that give no id have subscribed, as all do before wire version 6. */
    boolean isAnonymous() {
        return subscribers.isEmpty() && idleSince == 0;
    }

    /** Writes the feed without its changes. A negative deadline says that subscribers follow. */
    void write(final DataOutput out) throws IOException {
        out.writeUTF(keys.encode());
        out.writeLong(isAnonymous() ? deadline : -deadline);
        out.writeLong(base);
        if (!isAnonymous()) {
            out.writeLong(idleSince);
            out.writeInt(subscribers.size());
            for (final Map.Entry<Long, Long> subscriber : subscribers.entrySet()) {
                out.writeLong(subscriber.getKey());
                out.writeLong(subscriber.getValue());
            }
        }
    }

    static KeyChangeFeed read(final DataInput in) throws IOException {
        final WatchedKeys keys = WatchedKeys.decode(in.readUTF());
        final long deadline = in.readLong();
        final KeyChangeFeed feed = new KeyChangeFeed(keys, Math.abs(deadline), in.readLong());
        if (deadline < 0) {
            feed.idleSince = in.readLong();
            for (int left = in.readInt(); left > 0; left--) {
                feed.subscribers.put(in.readLong(), in.readLong());
            }
        }
        return feed;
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
