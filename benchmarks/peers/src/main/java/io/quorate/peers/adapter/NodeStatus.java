package io.quorate.peers.adapter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a node of another system publishes about itself. It is in memory, or in a mapped file if the
 * node has a process of its own. One thread of the node writes it.
 */
public final class NodeStatus {
    static final int APPLIED = 0;
    static final int LEADS = 1;
    static final int TERM = 2;
    static final int TRANSACTION = 3;
    static final int COUNTERS = 4;

    private static final int STRIDE = 64;                // a cache line for each counter

    private final UnsafeBuffer buffer;

    private NodeStatus(final UnsafeBuffer buffer) {
        this.buffer = buffer;
    }

    /** Creates a status in memory, for a node in this process. */
    public static NodeStatus inMemory() {
        return new NodeStatus(new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(COUNTERS * STRIDE, Long.BYTES)));
    }

    /** Maps a status in a file, which is created if necessary. */
    public static NodeStatus in(final Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE,
                StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return new NodeStatus(
                    new UnsafeBuffer(channel.map(MapMode.READ_WRITE, 0, COUNTERS * STRIDE)));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot map " + file, e);
        }
    }

    /** Clears what an earlier run of the node has written. */
    public NodeStatus reset() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        return this;
    }

    /** Publishes how many commands the node has applied, those replayed from its log included. */
    public void applied(final long commands) {
        buffer.putLongRelease(APPLIED * STRIDE, commands);
    }

    /** Returns how many commands the node has applied. */
    public long applied() {
        return get(APPLIED);
    }

    /** Publishes whether the node leads. */
    public void leads(final boolean isLeader) {
        buffer.putLongVolatile(LEADS * STRIDE, isLeader ? 1 : 0);
    }

    /** Publishes the newest term that the node knows. */
    public void term(final long term) {
        buffer.putLongVolatile(TERM * STRIDE, term);
    }

    /** Publishes how far a node has applied its log, if that has more than commands. */
    public void transaction(final long last) {
        buffer.putLongRelease(TRANSACTION * STRIDE, last);
    }

    long get(final int counter) {
        return buffer.getLongVolatile(counter * STRIDE);
    }
}
