package io.quorate.internal.aeron.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.internal.aeron.streams.MemberAddresses;
import java.nio.ByteBuffer;

/**
 * Where the initiator of a handshake listens for the answer. It is sealed into the HELLO.
 *
 * @param endpoint an IP address and a port; empty over IPC
 */
public record HandshakeReturnAddress(String endpoint, int streamId) {
    byte[] encode() {
        final byte[] text = endpoint.getBytes(US_ASCII);
        return ByteBuffer.allocate(Integer.BYTES + text.length).putInt(streamId).put(text).array();
    }

    /** Decodes an address; returns null if the bytes are not a valid address for this transport. */
    public static HandshakeReturnAddress decode(final byte[] bytes,
            final MemberAddresses addresses) {
        if (bytes.length < Integer.BYTES) {
            return null;
        }
        final String endpoint =
                new String(bytes, Integer.BYTES, bytes.length - Integer.BYTES, US_ASCII);
        return addresses.isEndpointOfClient(endpoint)
                ? new HandshakeReturnAddress(endpoint, ByteBuffer.wrap(bytes).getInt()) : null;
    }
}
