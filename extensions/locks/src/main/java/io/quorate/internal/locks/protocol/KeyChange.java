package io.quorate.internal.locks.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A key and the value that it got at a version. Responses carry lists of them.
 * <pre>
 *  version 8 │ key's length 4 │ value's length 4, or -1 │ key │ value │ version ...
 * </pre>
 *
 * @param value null if the key was removed
 */
@SuppressWarnings("ArrayRecordComponent")
public record KeyChange(long version, byte[] key, byte[] value) {
    private static final int HEAD_LENGTH = 16;

    /** Returns the number of bytes that this change takes in an encoded list. */
    public int length() {
        return HEAD_LENGTH + key.length + (value == null ? 0 : value.length);
    }

    public static byte[] encode(final List<KeyChange> changes) {
        final ByteBuffer out =
                ByteBuffer.allocate(changes.stream().mapToInt(KeyChange::length).sum());
        for (final KeyChange change : changes) {
            out.putLong(change.version).putInt(change.key.length)
                    .putInt(change.value == null ? -1 : change.value.length).put(change.key);
            if (change.value != null) {
                out.put(change.value);
            }
        }
        return out.array();
    }

    public static List<KeyChange> decode(final byte[] body) {
        final ByteBuffer in = ByteBuffer.wrap(body);
        final List<KeyChange> changes = new ArrayList<>();
        while (in.hasRemaining()) {
            final long version = in.getLong();
            final byte[] key = new byte[in.getInt()];
            final int valueLength = in.getInt();
            final byte[] value = valueLength < 0 ? null : new byte[valueLength];
            in.get(key);
            if (value != null) {
                in.get(value);
            }
            changes.add(new KeyChange(version, key, value));
        }
        return changes;
    }
}
