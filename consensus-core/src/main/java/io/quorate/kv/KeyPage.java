package io.quorate.kv;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.kv.KeyValue.Status;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The reply to {@link KeyValue#list}: the next keys, in the order of their bytes.
 * <pre>
 *  status 1 │ hasMore 1 │ keyLength 4 │ key │ keyLength ...
 * </pre>
 *
 * @param keys    1,000 at most, and no more than fit a reply
 * @param hasMore whether more keys with that prefix follow: ask again, after the last of these
 */
public record KeyPage(List<byte[]> keys, boolean hasMore) {
    private static final int KEYS_MAX = 1_000;
    private static final int HEAD_LENGTH = 2;

    /** Copies the list, but keeps the arrays in it, which must not change afterwards. */
    public KeyPage {
        keys = new ArrayList<>(keys);
    }

    /**
     * Reads a reply.
     *
     * @throws IllegalArgumentException if its status is not {@link Status#OK}
     */
    public static KeyPage of(final byte[] reply) {
        if (KeyValue.status(reply) != Status.OK) {
            throw new IllegalArgumentException("the store replied with status "
                    + KeyValue.status(reply));
        }
        final UnsafeBuffer bytes = new UnsafeBuffer(reply);
        final List<byte[]> keys = new ArrayList<>();
        int at = HEAD_LENGTH;
        while (at < reply.length) {
            final byte[] key = new byte[bytes.getInt(at, LITTLE_ENDIAN)];
            bytes.getBytes(at + Integer.BYTES, key);
            keys.add(key);
            at += Integer.BYTES + key.length;
        }
        return new KeyPage(keys, reply[1] != 0);
    }

    /**
     * Writes a page of the {@code keys} that start with {@code prefix}; returns the reply's length.
     */
    static int write(final Iterable<StoredKey> keys, final StoredKey prefix,
            final MutableDirectBuffer reply) {
        int at = HEAD_LENGTH;
        int count = 0;
        boolean hasMore = false;
        for (final StoredKey key : keys) {
            final int end = at + Integer.BYTES + key.length();
            if (!key.startsWith(prefix) || count == KEYS_MAX || end > reply.capacity()) {
                hasMore = key.startsWith(prefix);
                break;
            }
            reply.putInt(at, key.length(), LITTLE_ENDIAN);
            reply.putBytes(at + Integer.BYTES, key.bytes(), 0, key.length());
            at = end;
            count++;
        }
        if (hasMore && count == 0) {
            return KeyValue.answer(Status.TOO_LONG, reply);
        }
        reply.putByte(0, Status.OK.code());
        reply.putByte(1, (byte) (hasMore ? 1 : 0));
        return at;
    }
}
