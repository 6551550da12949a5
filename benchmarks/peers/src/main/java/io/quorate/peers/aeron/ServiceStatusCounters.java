package io.quorate.peers.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a member's service tells others: how many commands it has applied, and whether it leads. It
 * is in memory, or in a mapped file if the member has a process of its own.
 */
final class ServiceStatusCounters {
    private static final int LENGTH = 128;
    private static final int APPLIED = 0;
    private static final int LEADS = 64;

    private final UnsafeBuffer buffer;

    private ServiceStatusCounters(final UnsafeBuffer buffer) {
        this.buffer = buffer;
    }

    /** Creates a state in memory, for a service in this process. */
    static ServiceStatusCounters inMemory() {
        return new ServiceStatusCounters(new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(LENGTH, Long.BYTES)));
    }

    /** Creates a state in a file, which is created if necessary. */
    static ServiceStatusCounters in(final Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE,
                StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final MappedByteBuffer mapped = channel.map(MapMode.READ_WRITE, 0, LENGTH);
            return new ServiceStatusCounters(new UnsafeBuffer(mapped));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot map " + file, e);
        }
    }

    /** Clears the values that an earlier service has written. */
    void reset() {
        buffer.putLongVolatile(APPLIED, 0);
        leads(false);
    }

    /** Counts an applied command. Only the service's thread may call this. */
    void onApplied() {
        buffer.putLongRelease(APPLIED, buffer.getLong(APPLIED) + 1);
    }

    /** Commands applied since the last {@link #reset}, those replayed from the log included. */
    long applied() {
        return buffer.getLongVolatile(APPLIED);
    }

    void leads(final boolean isLeader) {
        buffer.putLongVolatile(LEADS, isLeader ? 1 : 0);
    }

    boolean isLeader() {
        return buffer.getLongVolatile(LEADS) == 1;
    }
}
