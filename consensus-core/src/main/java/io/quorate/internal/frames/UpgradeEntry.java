package io.quorate.internal.frames;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An entry with which new formats begin. It is a {@link EntryType#NO_OP} with a payload of two
 * 16-bit numbers: the wire version that all members read from this entry on, and the version of the
 * upgrade before it, or 0. With the second, a log whose beginning is purged still tells what was in
 * effect before the entry.
 *
 * <p>From version 8 on, four more bytes hold the leader's {@code max-reply}, so that all members
 * give their state machines the same room. A no-op that is no upgrade then has both versions 0.
 */
public final class UpgradeEntry {
    /** The length of the payload in bytes. */
    public static final int LENGTH = 2 * Short.BYTES;
    /** The same with {@code max-reply}. */
    public static final int LENGTH_MAX = LENGTH + Integer.BYTES;
    /** The version of the first upgrade that there was. */
    public static final byte FIRST_VERSION = 5;
    /**
     * The newest version of the last release, which all members of a running cluster know. A leader
     * upgrades an older log to it unasked, so nothing older is written.
     */
    public static final byte BASELINE_VERSION = 7;

    private UpgradeEntry() {
    }

    /** Creates the payload for a log that had version {@code before}; -1 leaves the limit out. */
    public static DirectBuffer payload(final int before, final int version, final int maxReply) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[maxReply < 0 ? LENGTH : LENGTH_MAX]);
        if (maxReply >= 0) {
            payload.putInt(LENGTH, maxReply, LITTLE_ENDIAN);
        }
        payload.putShort(0, (short) version, LITTLE_ENDIAN);
        payload.putShort(Short.BYTES, (short) (before < FIRST_VERSION ? 0 : before), LITTLE_ENDIAN);
        return payload;
    }

    /** The version that begins with an entry of this type and payload; 0 if it is no upgrade. */
    public static int version(final int type, final DirectBuffer payload, final int offset,
            final int length) {
        return type == EntryType.NO_OP && length >= LENGTH
                ? payload.getShort(offset, LITTLE_ENDIAN) : 0;
    }

    /** The version of the upgrade before the one with that payload; 0 if there was none. */
    public static int versionBefore(final DirectBuffer payload, final int offset) {
        return payload.getShort(offset + Short.BYTES, LITTLE_ENDIAN);
    }

    /** Returns the {@code max-reply} in a payload of {@link #LENGTH_MAX} bytes. */
    public static int maxReply(final DirectBuffer payload, final int offset) {
        return payload.getInt(offset + LENGTH, LITTLE_ENDIAN);
    }
}
