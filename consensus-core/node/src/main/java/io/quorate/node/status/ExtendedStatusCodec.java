package io.quorate.node.status;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/**
 * Frames the body of a reply that a client has asked for in place of the plain status. It begins
 * with a 0 where a status begins with the member's id: a member that does not know the request
 * answers with its status.
 */
public final class ExtendedStatusCodec {
    /** Writes what follows the 0. */
    public interface FieldWriter {
        void write(DataOutputStream out) throws IOException;
    }

    /** Reads what follows the 0. */
    public interface FieldReader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private ExtendedStatusCodec() {
    }

    /** Returns a body with these fields. */
    public static byte[] encode(final FieldWriter fields) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            fields.write(out);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a reply's body with {@code fields}. Returns the result of {@code ifPlain} if the body
     * is an ordinary status.
     *
     * @throws IllegalArgumentException with the message {@code ifCutShort}
     */
    public static <T> T decode(final byte[] body, final FieldReader<T> fields,
            final Supplier<T> ifPlain, final String ifCutShort) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            return in.readInt() == 0 ? fields.read(in) : ifPlain.get();
        } catch (final IOException e) {
            throw new IllegalArgumentException(ifCutShort, e);
        }
    }
}
