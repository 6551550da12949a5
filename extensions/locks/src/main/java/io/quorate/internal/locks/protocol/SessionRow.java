package io.quorate.internal.locks.protocol;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** A session in the answer to {@link Opcode#SESSIONS}. */
public record SessionRow(long id, String owner, String key, String address, long timeoutMs,
        boolean isRevoked) {
    public void write(final DataOutput out) throws IOException {
        out.writeLong(id);
        out.writeUTF(owner);
        out.writeUTF(key);
        out.writeUTF(address);
        out.writeLong(timeoutMs);
        out.writeBoolean(isRevoked);
    }

    public static SessionRow read(final DataInput in) throws IOException {
        return new SessionRow(in.readLong(), in.readUTF(), in.readUTF(), in.readUTF(),
                in.readLong(), in.readBoolean());
    }
}
