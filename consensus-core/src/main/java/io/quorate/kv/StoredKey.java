package io.quorate.kv;

import io.quorate.internal.frames.Crc32c;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * A key of a {@link KeyValueStore}, and where its value lies. Keys are equal by their bytes alone,
 * and ordered by them as unsigned numbers, which is the order of code points for UTF-8.
 */
final class StoredKey implements Comparable<StoredKey> {
    /** The first block of the value, see {@link ValueBlocks}. */
    int value = ValueBlocks.NONE;
    int valueLength;
    /** How many snapshots had been begun when the value was written. */
    long epoch;

    private byte[] bytes;
    private int length;
    private int hash;

    /** Creates the empty key, which is before all others. */
    StoredKey() {
        bytes = new byte[0];
    }

    /** Creates a copy of a key, with the same value. */
    StoredKey(final StoredKey other) {
        bytes = Arrays.copyOf(other.bytes, other.length);
        length = other.length;
        hash = other.hash;
        value = other.value;
        valueLength = other.valueLength;
    }

    /** Overwrites this key with other bytes, for a lookup. The key must not be in a collection. */
    StoredKey set(final DirectBuffer source, final int offset, final int keyLength) {
        if (bytes.length < keyLength) {
            bytes = new byte[keyLength];
        }
        source.getBytes(offset, bytes, 0, keyLength);
        length = keyLength;
        hash = Crc32c.of(source, offset, keyLength);
        return this;
    }

    /** The array whose first {@link #length} bytes are the key. */
    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    boolean startsWith(final StoredKey prefix) {
        return length >= prefix.length
                && Arrays.equals(bytes, 0, prefix.length, prefix.bytes, 0, prefix.length);
    }

    @Override
    public int compareTo(final StoredKey other) {
        return Arrays.compareUnsigned(bytes, 0, length, other.bytes, 0, other.length);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof StoredKey that && length == that.length && startsWith(that);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
