package io.quorate.locks.state;

import io.quorate.locks.protocol.WatchedKeys;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the feeds that cover a key, without allocating: a trie of their bytes. A key that nobody
 * watches mostly leaves it at the first byte.
 */
final class ChangeFeedTrie {
    private static final int END_OF_KEY = 256;   // follows the bytes of a feed for one key

    private final Int2ObjectHashMap<ChangeFeedTrie> children = new Int2ObjectHashMap<>();
    private KeyChangeFeed feed;                           // null if none ends here

    /** Sets the feed of these keys; null removes it. */
    void set(final WatchedKeys keys, final KeyChangeFeed next) {
        final byte[] bytes = keys.bytes();
        set(bytes, 0, bytes.length + (keys.isPrefix() ? 0 : 1), next);
    }

    private void set(final byte[] bytes, final int at, final int depth, final KeyChangeFeed next) {
        if (at == depth) {
            feed = next;
            return;
        }
        final int step = at < bytes.length ? bytes[at] : END_OF_KEY;
        final ChangeFeedTrie child = children.computeIfAbsent(step, any -> new ChangeFeedTrie());
        child.set(bytes, at + 1, depth, next);
        if (child.feed == null && child.children.isEmpty()) {
            children.remove(step);
        }
    }

    /** Adds the feeds that cover a key to {@code found}, shortest prefix first. */
    void collect(final DirectBuffer buffer, final int offset, final int length,
            final List<KeyChangeFeed> found) {
        ChangeFeedTrie node = this;
        for (int at = 0; node != null; at++) {
            if (node.feed != null) {
                found.add(node.feed);
            }
            node = node.children.get(at < length ? buffer.getByte(offset + at) : END_OF_KEY);
        }
    }
}
