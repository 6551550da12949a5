package io.quorate.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.Internal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The entry with which a cluster's new formats begin. It is a {@link EntryType#NO_OP} with a
 * payload of four bytes: the wire version that all members read from this entry on.
 */
@Internal
public final class UpgradeEntry {
    /** The length of the payload in bytes. */
    public static final int LENGTH = Integer.BYTES;

    private UpgradeEntry() {
    }

    /** Creates the payload. */
    public static DirectBuffer payload() {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[LENGTH]);
        payload.putInt(0, Message.NEWEST_VERSION, LITTLE_ENDIAN);
        return payload;
    }

    /** Whether an entry with this type and payload is the upgrade entry. */
    public static boolean isOne(final int type, final DirectBuffer payload, final int offset,
            final int length) {
        return type == EntryType.NO_OP && length == LENGTH
                && payload.getInt(offset, LITTLE_ENDIAN) == Message.NEWEST_VERSION;
    }
}
