package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.WatchedKeys;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the changes of watched keys. Watchers ask for what follows their version, so a slow one
 * costs nothing. The feeds are part of the replicated state, so that any member can answer, also
 * after a restart. All share one budget, beyond which the oldest changes go. Budget and lifetime
 * belong to the log's format.
 *
 * <p>A feed whose last subscriber has left is idle. It stays so that a watch can resume, until it
 * expires, newer idle feeds displace it, or it loses a change that such a watch would need.
 */
final class ChangeFeedTable {
    /** Stands for all subscribers that give no id. They never unsubscribe, but only expire. */
    static final long ANONYMOUS = 0;
    static final long FEED_LIFETIME_MS = 600_000;
    static final long CHANGES_BYTES_MAX = 4 << 20;
    private static final int CHANGE_BYTES = 192;         // beside key and value

    private record Kept(KeyChange change, List<KeyChangeFeed> feeds) {
        long bytes() {
            return change.length() + (long) CHANGE_BYTES;
        }
    }

    private final Map<WatchedKeys, KeyChangeFeed> feeds = new LinkedHashMap<>();
    private final Deque<Kept> kept = new ArrayDeque<>();
    final RecordSet<WatchedKeys> feedRecords = DataRecords.setOf(RecordKind.CHANGE_FEED,
            feeds.keySet()::forEach, this::writeFeed, this::restoreFeed);
    final RecordSet<KeyChange> changeRecords = new RecordSet<>(RecordKind.KEY_CHANGE,
            visitor -> kept.forEach(entry -> visitor.accept(entry.change)),
            change -> KeyChange.encode(List.of(change)),
            record -> restoreChange(KeyChange.decode(record).get(0)));
    private final List<KeyChangeFeed> covering = new ArrayList<>();
    private final VersionSequence versions;
    private final CoordinatorTimers deadlines;
    private final Consumer<Object> waker;
    private final ChangeFeedBudget budget;
    private ChangeFeedTrie index = new ChangeFeedTrie();
    private long changesBytes;

    ChangeFeedTable(final VersionSequence versions, final CoordinatorTimers deadlines,
            final Consumer<Object> waker, final BooleanSupplier hasVersion6) {
        this.versions = versions;
        this.deadlines = deadlines;
        this.waker = waker;
        budget = new ChangeFeedBudget(hasVersion6);
    }

    long addedBytes(final WatchedKeys keys) {
        return budget.addedBytes(keys);
    }

    /** Whether {@link #watch} would only postpone an expiry, or give an anonymous one its id. */
    boolean isRenewal(final WatchedKeys keys, final long subscriber) {
        final KeyChangeFeed feed = feeds.get(keys);
        return feed != null && (feed.isAnonymous() || feed.subscribers.containsKey(subscriber)
                || subscriber == ANONYMOUS && feed.idleSince == 0);
    }

    /** The feed of these keys; null if they are not watched. */
    KeyChangeFeed find(final WatchedKeys keys) {
        return feeds.get(keys);
    }

    /** Subscribes to the feed of {@code keys}, which is created if need be, or renews that. */
    KeyChangeFeed watch(final WatchedKeys keys, final long subscriber) {
        KeyChangeFeed feed = feeds.get(keys);
        if (feed == null) {
            final long version = versions.next();
            feed = new KeyChangeFeed(keys, version, version);
            add(feed);
        } else if (feed.isAnonymous() && subscriber != ANONYMOUS) {
            subscribe(feed, ANONYMOUS);
        }
        if (!feed.isAnonymous() || subscriber != ANONYMOUS) {
            subscribe(feed, subscriber);
        }
        deadlines.set(feed.deadline, FEED_LIFETIME_MS);
        return feed;
    }

    private void subscribe(final KeyChangeFeed feed, final long subscriber) {
        if (!feed.subscribers.containsKey(subscriber)) {
            budget.remove(feed);
            feed.idleSince = 0;
            feed.subscribers.put(subscriber, versions.next());
            budget.add(feed);
            feedRecords.onChanged(feed.keys);
            registerExpiry(feed, subscriber);
        }
        deadlines.set(feed.subscribers.get(subscriber), FEED_LIFETIME_MS);
    }

    private void registerExpiry(final KeyChangeFeed feed, final long subscriber) {
        deadlines.register(feed.subscribers.get(subscriber), () -> unsubscribe(feed, subscriber));
    }

    /** Ends a subscription; does nothing if there is none. */
    void unwatch(final WatchedKeys keys, final long subscriber) {
        final KeyChangeFeed feed = feeds.get(keys);
        if (feed != null && subscriber != ANONYMOUS && feed.subscribers.containsKey(subscriber)) {
            deadlines.set(feed.deadline, FEED_LIFETIME_MS);
            unsubscribe(feed, subscriber);
        }
    }

    private void unsubscribe(final KeyChangeFeed feed, final long subscriber) {
        budget.remove(feed);
        deadlines.cancel(feed.subscribers.remove(subscriber));
        feed.idleSince = feed.subscribers.isEmpty() ? versions.next() : 0;
        budget.add(feed);
        feedRecords.onChanged(feed.keys);
        while (budget.nextToEvict() != null) {
            remove(budget.nextToEvict());
        }
    }

    private void add(final KeyChangeFeed feed) {
        feeds.put(feed.keys, feed);
        feedRecords.onChanged(feed.keys);
        index.set(feed.keys, feed);
        budget.add(feed);
        feed.subscribers.keySet().forEach(subscriber -> registerExpiry(feed, subscriber));
        deadlines.register(feed.deadline, () -> remove(feed));
    }

    private void remove(final KeyChangeFeed feed) {
        feeds.remove(feed.keys);
        feedRecords.onRemoved(feed.keys);
        index.set(feed.keys, null);
        budget.remove(feed);
        feed.subscribers.values().forEach(deadlines::cancel);
        deadlines.cancel(feed.deadline);
        waker.accept(feed);
    }

    void removeAll() {
        List.copyOf(feeds.values()).forEach(this::remove);
        kept.forEach(entry -> changeRecords.onRemoved(entry.change));
        clear();
    }

    /**
     * Records a key's put or removal in the feeds that cover it. Allocates nothing if the key is
     * not watched.
     *
     * @param valueLength the length of the value that follows the key; -1 if the key was removed
     */
    void onChange(final DirectBuffer buffer, final int offset, final int keyLength,
            final int valueLength) {
        covering.clear();
        index.collect(buffer, offset, keyLength, covering);
        if (covering.isEmpty()) {
            return;
        }
        keep(new KeyChange(versions.next(), copy(buffer, offset, keyLength),
                valueLength < 0 ? null : copy(buffer, offset + keyLength, valueLength)));
        covering.forEach(waker);
        while (changesBytes > CHANGES_BYTES_MAX) {
            dropOldest();
        }
    }

    private void dropOldest() {
        final Kept oldest = kept.remove();
        changeRecords.onRemoved(oldest.change);
        changesBytes -= oldest.bytes();
        for (final KeyChangeFeed feed : oldest.feeds) {
            feed.drop(oldest.change.version());
            if (!feed.equals(feeds.get(feed.keys))) {
                continue;                                // it was removed
            }
            if (feed.idleSince != 0 && feed.idleSince < oldest.change.version()) {
                remove(feed);
            } else {
                feedRecords.onChanged(feed.keys);
            }
        }
    }

    static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private void keep(final KeyChange change) {
        final Kept entry = new Kept(change, List.copyOf(covering));
        entry.feeds.forEach(feed -> feed.add(change));
        kept.add(entry);
        changeRecords.onChanged(change);
        changesBytes += entry.bytes();
    }

    boolean isEmpty() {
        return feeds.isEmpty();
    }

    /** Returns the bytes that the feeds use. Changes and idle feeds have budgets of their own. */
    long usedBytes() {
        return budget.usedBytes();
    }

    void clear() {
        feeds.clear();
        kept.clear();
        index = new ChangeFeedTrie();
        changesBytes = 0;
        budget.clear();
    }

    void write(final DataOutput out) throws IOException {
        out.writeInt(feeds.size());
        for (final WatchedKeys keys : feeds.keySet()) {
            writeFeed(keys, out);
        }
        final byte[] changes = KeyChange.encode(kept.stream().map(Kept::change).toList());
        out.writeInt(changes.length);
        out.write(changes);
    }

    private void writeFeed(final WatchedKeys keys, final DataOutput out) throws IOException {
        feeds.get(keys).write(out);
    }

    void read(final DataInput in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            restoreFeed(in);
        }
        final byte[] changes = new byte[in.readInt()];
        in.readFully(changes);
        KeyChange.decode(changes).forEach(this::restoreChange);
    }

    private WatchedKeys restoreFeed(final DataInput in) throws IOException {
        final KeyChangeFeed feed = KeyChangeFeed.read(in);
        add(feed);
        return feed.keys;
    }

    private KeyChange restoreChange(final KeyChange change) {
        covering.clear();
        index.collect(new UnsafeBuffer(change.key()), 0, change.key().length, covering);
        covering.removeIf(feed -> feed.base() >= change.version());
        keep(change);
        return change;
    }

    /**
     * Counts the memory of feeds, without their changes. Feeds with subscribers count towards
     * {@code max-state}. Idle ones are a cache of fixed size, so the sizes belong to the log's
     * format. Remove a feed before its subscribers change, and add it again afterwards.
     */
    private static final class ChangeFeedBudget {
        private static final long IDLE_BYTES_MAX = 4 << 20;
        private static final long FEED_BYTES = 1536;
        private static final long BYTES_PER_KEY_BYTE = 4;
        private static final long SUBSCRIBER_BYTES = 256;
        /** What members of wire version 5 need for each byte of a feed's keys, and once more. */
        private static final long OLD_BYTES_PER_KEY_BYTE = 256;

        private final NavigableMap<Long, KeyChangeFeed> idle = new TreeMap<>();
        private final BooleanSupplier hasVersion6;
        private long idleBytes;
        private long usedBytes;
        private long oldUsedBytes;

        ChangeFeedBudget(final BooleanSupplier hasVersion6) {
            this.hasVersion6 = hasVersion6;
        }

        void add(final KeyChangeFeed feed) {
            count(feed, 1);
            if (feed.idleSince != 0) {
                idle.put(feed.idleSince, feed);
            }
        }

        void remove(final KeyChangeFeed feed) {
            count(feed, -1);
            idle.remove(feed.idleSince);
        }

        private void count(final KeyChangeFeed feed, final int sign) {
            final long bytes = sign * bytesOf(feed.keys, feed.subscribers.size());
            if (feed.idleSince != 0) {
                idleBytes += bytes;
            } else {
                usedBytes += bytes;
                oldUsedBytes += sign * oldBytesOf(feed.keys);
            }
        }

        private static long bytesOf(final WatchedKeys keys, final int subscribers) {
            return FEED_BYTES + BYTES_PER_KEY_BYTE * keys.bytes().length
                    + SUBSCRIBER_BYTES * subscribers;
        }

        private static long oldBytesOf(final WatchedKeys keys) {
            return OLD_BYTES_PER_KEY_BYTE * (keys.bytes().length + 1);
        }

        /** The most that one subscription adds to {@link #usedBytes}. */
        long addedBytes(final WatchedKeys keys) {
            return hasVersion6.getAsBoolean() ? bytesOf(keys, 1) : oldBytesOf(keys);
        }

        long usedBytes() {
            return hasVersion6.getAsBoolean() ? usedBytes : oldUsedBytes;
        }

        /** The feed that has been idle longest if the cache is overfull; otherwise null. */
        KeyChangeFeed nextToEvict() {
            return idleBytes > IDLE_BYTES_MAX ? idle.firstEntry().getValue() : null;
        }

        void clear() {
            idle.clear();
            idleBytes = 0;
            usedBytes = 0;
            oldUsedBytes = 0;
        }
    }
}
