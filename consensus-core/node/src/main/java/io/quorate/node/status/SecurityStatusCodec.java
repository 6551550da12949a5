package io.quorate.node.status;

import io.quorate.security.ClearText;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A {@link SecurityStatus} as the body of a reply. */
public final class SecurityStatusCodec {
    /** The level of a request for the status that asks for this instead. */
    public static final int LEVEL = 4;

    private SecurityStatusCodec() {
    }

    /** Encodes the status as the body of a reply. */
    public static byte[] encode(final SecurityStatus status) {
        return ExtendedStatusCodec.encode(out -> {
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
        });
    }

    /** Decodes a reply; returns {@link SecurityStatus#OFF} for the reply of an old build. */
    public static SecurityStatus decode(final byte[] body) {
        return ExtendedStatusCodec.decode(body,
                in -> new SecurityStatus(SecurityMode.valueOf(in.readUTF()),
                        SecurityMode.valueOf(in.readUTF()), in.readUTF(), in.readInt(),
                        readClearText(in), readIds(in), in.readUTF()),
                () -> SecurityStatus.OFF, "a member's state of security is cut short");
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
