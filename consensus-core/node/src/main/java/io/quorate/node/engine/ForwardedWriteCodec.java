package io.quorate.node.engine;

import io.quorate.port.Transport;
import io.quorate.security.TrustedKey;
import io.quorate.wire.ClientRequest;
import org.agrona.AsciiSequenceView;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Writes and reads a request of the kind {@link ClientRequest#ON_BEHALF}: a forwarded write with
 * the name of its sender. Its level is the kind of the write, and its body is:
 * <pre>
 *  +--------+--------------+----------------
 *  | length |  name, ASCII |  command ...       the length is one byte, from 1 to 64
 *  +--------+--------------+----------------
 * </pre>
 */
final class ForwardedWriteCodec {
    private static final int NAMES_KEPT = 64;

    private final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
    private final AsciiSequenceView received = new AsciiSequenceView();
    private final String[] names = new String[NAMES_KEPT];       // by hash, to allocate none again

    /**
     * Forwards a request in the name of its sender, with the other fields from {@code message};
     * returns false if there is no room.
     */
    boolean send(final Transport transport, final int to, final ClientRequest message,
            final String name, final IncomingRequest request) {
        body.putByte(0, (byte) name.length());
        final int at = 1 + body.putStringWithoutLengthAscii(1, name);
        body.putBytes(at, request.buffer, request.offset, request.length);
        message.kind(ClientRequest.ON_BEHALF, request.kind).body(body, 0, at + request.length);
        return transport.send(to, message, body, 0, at + request.length);
    }

    /**
     * Replaces a forwarded request by the write inside it; returns the sender's name, or null if it
     * has none.
     */
    String unwrap(final IncomingRequest request) {
        final DirectBuffer bytes = request.buffer;
        final int length = request.length == 0 ? 0 : bytes.getByte(request.offset);
        if (length < 1 || length > TrustedKey.NAME_LENGTH_MAX || length >= request.length) {
            return null;
        }
        final int at = request.offset + 1;
        request.kind = request.level;
        request.level = 0;
        request.body(bytes, at + length, request.length - 1 - length);
        return name(bytes, at, length);
    }

    private String name(final DirectBuffer bytes, final int at, final int length) {
        int hash = 0;
        for (int i = 0; i < length; i++) {
            final byte letter = bytes.getByte(at + i);
            if (letter <= ' ') {
                return null;
            }
            hash = 31 * hash + letter;
        }
        final int place = hash & (NAMES_KEPT - 1);
        if (names[place] == null || !names[place].contentEquals(received.wrap(bytes, at, length))) {
            names[place] = bytes.getStringWithoutLengthAscii(at, length);
        }
        return names[place];
    }
}
