package io.quorate.internal.locks.protocol;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * A claim for a lock in the answer to {@link Opcode#QUEUES}.
 *
 * @param token 0 while it waits
 */
public record QueueRow(String lock, long session, String owner, long token) {
    public void write(final DataOutput out) throws IOException {
        out.writeUTF(lock);
        out.writeLong(session);
        out.writeUTF(owner);
        out.writeLong(token);
    }

    public static QueueRow read(final DataInput in) throws IOException {
        return new QueueRow(in.readUTF(), in.readLong(), in.readUTF(), in.readLong());
    }
}
