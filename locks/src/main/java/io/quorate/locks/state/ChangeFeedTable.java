package io.quorate.locks.state;

import io.quorate.checkpoint.RecordKind;
import io.quorate.checkpoint.RecordSet;
import io.quorate.locks.protocol.KeyChange;
import io.quorate.locks.protocol.WatchedKeys;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps the changes of watched keys. Members know nothing of single watchers, who ask for what
 * follows their version, so a slow one costs nothing. The feeds are part of the replicated state,
 * so that any member can answer, also after a restart. All share one budget, beyond which the
 * oldest changes go. Budget and lifetime belong to the log's format.
 */
final class ChangeFeedTable {
    static final long FEED_LIFETIME_MS = 600_000;
    static final long CHANGES_BYTES_MAX = 4 << 20;
    private static final int CHANGE_BYTES = 192;         // beside key and value
    private static final int FEED_BYTES = 256;           // for each byte of its keys, and one more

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
    private ChangeFeedTrie index = new ChangeFeedTrie();
    private long changesBytes;
    private long feedsBytes;

    ChangeFeedTable(final VersionSequence versions, final CoordinatorTimers deadlines,
            final Consumer<Object> waker) {
        this.versions = versions;
        this.deadlines = deadlines;
        this.waker = waker;
    }

    static long bytesOf(final WatchedKeys keys) {
        return FEED_BYTES * (keys.bytes().length + 1L);
    }

    /** The feed of these keys; null if they are not watched. */
    KeyChangeFeed find(final WatchedKeys keys) {
        return feeds.get(keys);
    }

    /** Creates the feed of {@code keys}, or postpones its expiry if it exists. */
    KeyChangeFeed watch(final WatchedKeys keys) {
        if (!feeds.containsKey(keys)) {
            final long version = versions.next();
            add(new KeyChangeFeed(keys, version, version));
        }
        final KeyChangeFeed feed = feeds.get(keys);
        deadlines.set(feed.deadline, FEED_LIFETIME_MS);
        return feed;
    }

    private void add(final KeyChangeFeed feed) {
        feeds.put(feed.keys, feed);
        feedRecords.onChanged(feed.keys);
        index.set(feed.keys, feed);
        feedsBytes += bytesOf(feed.keys);
        deadlines.register(feed.deadline, () -> remove(feed));
    }

    private void remove(final KeyChangeFeed feed) {
        feeds.remove(feed.keys);
        feedRecords.onRemoved(feed.keys);
        index.set(feed.keys, null);
        feedsBytes -= bytesOf(feed.keys);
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
            if (feedRecords.isTracking() && feeds.containsKey(feed.keys)) {      // not expired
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

    /** Returns the bytes that the feeds use, excluding their changes, which have a fixed budget. */
    long usedBytes() {
        return feedsBytes;
    }

    void clear() {
        feeds.clear();
        kept.clear();
        index = new ChangeFeedTrie();
        changesBytes = 0;
        feedsBytes = 0;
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
        final KeyChangeFeed feed = feeds.get(keys);
        out.writeUTF(keys.encode());
        out.writeLong(feed.deadline);
        out.writeLong(feed.base());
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
        final WatchedKeys keys = WatchedKeys.decode(in.readUTF());
        add(new KeyChangeFeed(keys, in.readLong(), in.readLong()));
        return keys;
    }

    private KeyChange restoreChange(final KeyChange change) {
        covering.clear();
        index.collect(new UnsafeBuffer(change.key()), 0, change.key().length, covering);
        covering.removeIf(feed -> feed.base() >= change.version());
        keep(change);
        return change;
    }
}
