package io.quorate.node.access;

import io.quorate.security.ClearText;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link SecurityStatus} as the body of a reply. It begins with a 0 where a status begins with
 * the member's id: a member that does not know the request answers with its status.
 */
public final class SecurityStatusCodec {
    /** The level of a request for the status that asks for this instead. */
    public static final int LEVEL = 4;

    private SecurityStatusCodec() {
    }

    /** Encodes the status as the body of a reply. */
    public static byte[] encode(final SecurityStatus status) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            out.writeUTF(status.members().name());
            out.writeUTF(status.clients().name());
            out.writeUTF(status.key());
            out.writeInt(status.clearTextCount());
            out.writeByte(status.clearText().size());
            for (final ClearText other : status.clearText()) {
                out.writeInt(other.memberId());
                out.writeUTF(other.address());
                out.writeUTF(other.reason());
            }
            out.writeByte(status.unproved().size());
            for (final int id : status.unproved()) {
                out.writeInt(id);
            }
            out.writeUTF(status.refusal());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes a reply; returns {@link SecurityStatus#OFF} for the reply of an old build. */
    public static SecurityStatus decode(final byte[] body) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            return in.readInt() != 0 ? SecurityStatus.OFF
                    : new SecurityStatus(SecurityMode.valueOf(in.readUTF()),
                            SecurityMode.valueOf(in.readUTF()), in.readUTF(), in.readInt(),
                            readClearText(in), readIds(in), in.readUTF());
        } catch (final IOException e) {
            throw new IllegalArgumentException("a member's state of security is cut short", e);
        }
    }

    private static List<ClearText> readClearText(final DataInputStream in) throws IOException {
        final List<ClearText> clear = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            clear.add(new ClearText(in.readInt(), in.readUTF(), in.readUTF()));
        }
        return clear;
    }

    private static List<Integer> readIds(final DataInputStream in) throws IOException {
        final List<Integer> ids = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            ids.add(in.readInt());
        }
        return ids;
    }
}
