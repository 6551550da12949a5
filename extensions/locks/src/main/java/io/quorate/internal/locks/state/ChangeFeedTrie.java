package io.quorate.internal.locks.state;

import io.quorate.internal.locks.protocol.WatchedKeys;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the feeds that cover a key, without allocating: a radix tree of their bytes. It has at most
 * two nodes for each feed. A key that nobody watches mostly leaves it at the first byte.
 */
final class ChangeFeedTrie {
    /** By the first byte of their labels. */
    private final Int2ObjectHashMap<ChangeFeedTrie> children = new Int2ObjectHashMap<>();
    private byte[] label = {};                           // the bytes from its parent to this node
    private KeyChangeFeed ofPrefix;                      // these are null if none ends here
    private KeyChangeFeed ofKey;

    /** Sets the feed of these keys; null removes it. */
    void set(final WatchedKeys keys, final KeyChangeFeed next) {
        final byte[] bytes = keys.bytes();
        final Deque<ChangeFeedTrie> parents = new ArrayDeque<>();
        ChangeFeedTrie node = this;
        for (int at = 0; at < bytes.length; at += node.label.length) {
            parents.push(node);
            node = node.childFor(bytes, at);
        }
        if (keys.isPrefix()) {
            node.ofPrefix = next;
        } else {
            node.ofKey = next;
        }
        for (final ChangeFeedTrie parent : parents) {
            parent.prune(node);
            node = parent;
        }
    }

    /** Returns a child whose whole label stands at {@code at}; adds or splits one if need be. */
    private ChangeFeedTrie childFor(final byte[] bytes, final int at) {
        final ChangeFeedTrie child = children.get(bytes[at]);
        final int common = child == null ? bytes.length - at
                : Arrays.mismatch(child.label, 0, child.label.length, bytes, at, bytes.length);
        if (child != null && (common < 0 || common == child.label.length)) {
            return child;
        }
        final ChangeFeedTrie added = new ChangeFeedTrie();
        attach(added, Arrays.copyOfRange(bytes, at, at + common));
        if (child != null) {
            added.attach(child, Arrays.copyOfRange(child.label, common, child.label.length));
        }
        return added;
    }

    private void attach(final ChangeFeedTrie child, final byte[] childLabel) {
        child.label = childLabel;
        children.put(childLabel[0], child);
    }

    /** Removes a child that has no feed and is no fork. */
    private void prune(final ChangeFeedTrie child) {
        if (child.ofPrefix == null && child.ofKey == null && child.children.size() < 2) {
            children.remove(child.label[0]);
            for (final ChangeFeedTrie only : child.children.values()) {
                attach(only, ByteBuffer.allocate(child.label.length + only.label.length)
                        .put(child.label).put(only.label).array());
            }
        }
    }

    /** Adds the feeds that cover a key to {@code found}, shortest prefix first. */
    void collect(final DirectBuffer buffer, final int offset, final int length,
            final List<KeyChangeFeed> found) {
        final int end = offset + length;
        int at = offset;
        ChangeFeedTrie node = this;
        while (node != null && node.hasLabelAt(buffer, at, end)) {
            at += node.label.length;
            if (node.ofPrefix != null) {
                found.add(node.ofPrefix);
            }
            if (at == end && node.ofKey != null) {
                found.add(node.ofKey);
            }
            node = at == end ? null : node.children.get(buffer.getByte(at));
        }
    }

    private boolean hasLabelAt(final DirectBuffer buffer, final int at, final int end) {
        for (int i = 0; i < label.length; i++) {
            if (at + i == end || buffer.getByte(at + i) != label[i]) {
                return false;
            }
        }
        return true;
    }
}
