package io.quorate.internal.liveness;

import io.quorate.internal.links.LivenessLinkTokens;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The message that each end of a liveness connection sends once, and after which it sends nothing.
 * <pre>
 *  0                8                16       20           24
 *  +----------------+----------------+--------+------------+
 *  | magic, version |   cluster id   | member | incarnation|
 *  +----------------+----------------+--------+------------+
 * </pre>
 * Version 2 is for ends with keys: one of the {@link LivenessLinkTokens} replaces the cluster id.
 */
public record Handshake(long clusterId, int member, int incarnation) {
    static final int LENGTH = 24;
    static final int CLIENT = 0;         // in place of a member id: a client, which nobody watches
    private static final long MAGIC = 0x51_4C_49_4E_4B_00_00_01L;        // QLINK, version 1
    private static final long MAGIC_WITH_NUMBER = MAGIC + 1;

    ByteBuffer encode() {
        return encode(LivenessLinkTokens.NONE, buffer());
    }

    /**
     * Writes this handshake into {@code buffer}, with the link token {@code number}. Without a
     * token it writes version 1. Allocates nothing.
     */
    ByteBuffer encode(final long number, final ByteBuffer buffer) {
        final boolean hasNumber = number != LivenessLinkTokens.NONE;
        return buffer.clear().putLong(hasNumber ? MAGIC_WITH_NUMBER : MAGIC)
                .putLong(hasNumber ? number : clusterId).putInt(member).putInt(incarnation).flip();
    }

    /** An empty buffer for one message. */
    static ByteBuffer buffer() {
        return ByteBuffer.allocate(LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Whether the buffer holds a version 1 handshake of this cluster at {@code offset}. Allocates
     * nothing.
     */
    static boolean isOf(final long clusterId, final ByteBuffer buffer, final int offset) {
        return buffer.getLong(offset) == MAGIC && buffer.getLong(offset + 8) == clusterId;
    }

    /** The link token in the handshake at {@code offset}, or {@link LivenessLinkTokens#NONE}. */
    static long numberAt(final ByteBuffer buffer, final int offset) {
        return buffer.getLong(offset) == MAGIC_WITH_NUMBER ? buffer.getLong(offset + 8)
                : LivenessLinkTokens.NONE;
    }

    /** The sender of the message at that offset: a member id or {@link #CLIENT}. */
    static int memberAt(final ByteBuffer buffer, final int offset) {
        return buffer.getInt(offset + 16);
    }

    /**
     * Decodes a complete handshake. Returns null unless it carries the link token {@code number}
     * or, if no token is expected, the right {@code clusterId}.
     */
    static Handshake decode(final ByteBuffer full, final long clusterId, final long number) {
        final boolean isExpected = number == LivenessLinkTokens.NONE ? isOf(clusterId, full, 0)
                : numberAt(full, 0) == number;
        return isExpected ? new Handshake(clusterId, memberAt(full, 0), full.getInt(20)) : null;
    }
}
