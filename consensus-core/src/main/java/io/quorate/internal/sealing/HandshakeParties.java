package io.quorate.internal.sealing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;

/**
 * Who calls whom, and as what. A handshake succeeds only if both ends have the same route.
 *
 * @param from    the id of the calling member, or {@link #CLIENT}
 * @param to      the id of the member that is called
 * @param lane    which of the streams between the two
 * @param session the transport's number for this opening of the stream
 */
public record HandshakeParties(long clusterId, int from, int to, int lane, int session) {
    /** In place of a member id. */
    public static final int CLIENT = 0;

    private static final byte[] PRODUCT = "quorate".getBytes(US_ASCII);

    boolean isOfClient() {
        return from == CLIENT;
    }

    /**
     * Returns the Noise prologue, which binds a handshake to the wire version, these parties and
     * {@code keyId}.
     */
    byte[] prologue(final int keyId) {
        return ByteBuffer.allocate(PRODUCT.length + 1 + Long.BYTES + 5 * Integer.BYTES)
                .put(PRODUCT).put(SealedFrameHeader.WIRE_VERSION).putLong(clusterId)
                .putInt(from).putInt(to)
                .putInt(lane).putInt(session).putInt(keyId).array();
    }
}
