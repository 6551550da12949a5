package io.quorate.node;

import io.quorate.internal.node.status.CounterValues;
import io.quorate.raft.Role;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;

/**
 * A node's counters in shared memory. The node's thread publishes changes once in a duty cycle; any
 * thread reads them.
 */
public final class NodeCounters implements AutoCloseable {
    private static final NodeCounter[] ALL = NodeCounter.values();
    private static final Role[] ROLES = Role.values();
    private static final Health[] HEALTH = Health.values();
    private static final ClusterHealth[] CLUSTER = ClusterHealth.values();

    private final CounterValues values;

    /** Allocates the counters in that manager's buffers. */
    public NodeCounters(final CountersManager manager) {
        values = new CounterValues(manager);
    }

    /**
     * Creates counters in a file in that directory, or in this process's memory if there is no
     * directory. While the file cannot be created, they are in memory.
     *
     * @param directory null, or a directory that this node's storage has locked; created if
     *                  necessary
     */
    public static NodeCounters of(final Path directory) {
        return of(directory, false);
    }

    /**
     * Creates counters in a file in {@code directory}. With {@code isLockNeeded} they lock the
     * directory themselves, which is needed if the storage is in memory.
     *
     * @throws io.quorate.port.StorageException if another member uses the directory
     * @hidden
     */
    public static NodeCounters of(final Path directory, final boolean isLockNeeded) {
        final NodeCounters counters = inMemory();
        if (directory != null) {
            counters.values.keepInFile(directory, isLockNeeded);
        }
        return counters;
    }

    /**
     * Reads a node's counters from its directory. Any process may, even after the node has ended.
     * On Windows the directory cannot be deleted until the reader is garbage-collected.
     *
     * @throws ConfigException if there are none, or if they are being created
     */
    public static CountersReader read(final Path directory) {
        return CounterValues.readFile(directory);
    }

    /** Creates counters in this process's memory. */
    public static NodeCounters inMemory() {
        return new NodeCounters(new CountersManager(
                buffer(ALL.length * CountersReader.METADATA_LENGTH),
                buffer(ALL.length * CountersReader.COUNTER_LENGTH)));
    }

    private static UnsafeBuffer buffer(final int length) {
        return new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(length, BitUtil.CACHE_LINE_LENGTH));
    }

    /** The published value. Any thread. */
    public long get(final NodeCounter counter) {
        return values.published(counter);
    }

    /** The published health of the node. Any thread. */
    public Health health() {
        return HEALTH[(int) get(NodeCounter.HEALTH)];
    }

    /** The published health of the cluster. Any thread. */
    public ClusterHealth clusterHealth() {
        return CLUSTER[(int) get(NodeCounter.CLUSTER)];
    }

    /** The published role. Any thread. */
    public Role role() {
        return ROLES[(int) get(NodeCounter.ROLE)];
    }

    /**
     * The values that the node's thread writes.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public CounterValues values() {
        return values;
    }

    /**
     * Makes the changed values visible to all threads. The node's thread calls it once a cycle.
     *
     * @hidden
     */
    public void publish() {
        values.publish();
    }

    /** Unlocks the directory if it was locked for the counters. They can still be read. */
    @Override
    public void close() {
        values.closeFile();
    }
}
