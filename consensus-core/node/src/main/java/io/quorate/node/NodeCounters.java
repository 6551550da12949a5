package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.status.CounterValues;
import io.quorate.node.status.CountersFile;
import io.quorate.node.status.CountersFileCreator;
import io.quorate.raft.Role;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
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

    private final CounterValues values = new CounterValues();
    private final long[] published = new long[ALL.length];
    private final AtomicCounter[] counters = new AtomicCounter[ALL.length];
    private CountersFileCreator maker;         // null if the counters stay in memory
    private boolean isFileDue;

    /** Allocates the counters in that manager's buffers. */
    public NodeCounters(final CountersManager manager) {
        allocate(manager);
    }

    private void allocate(final CountersManager manager) {
        for (final NodeCounter counter : ALL) {
            final AtomicCounter allocated = manager.newCounter(counter.label());
            allocated.setRelease(published[counter.id()]);
            counters[counter.id()] = allocated;
        }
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
     */
    @Internal
    public static NodeCounters of(final Path directory, final boolean isLockNeeded) {
        final NodeCounters counters = inMemory();
        if (directory != null) {
            counters.maker = new CountersFileCreator(directory, ALL.length, isLockNeeded);
            counters.moveToFile();
        }
        return counters;
    }

    private void moveToFile() {
        final CountersFile file = maker.made();
        isFileDue = file == null;
        if (file != null) {
            allocate(file.manager());
            file.complete();
        }
    }

    /**
     * Reads a node's counters from its directory. Any process may, even after the node has ended.
     *
     * @throws ConfigException if there are none, or if they are being created
     */
    public static CountersReader read(final Path directory) {
        return CountersFile.read(directory);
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
        return counters[counter.id()].get();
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

    /** The values that the node's thread writes. */
    @Internal
    public CounterValues values() {
        return values;
    }

    /** Makes the changed values visible to all threads. The node's thread calls it once a cycle. */
    @Internal
    public void publish() {
        if (isFileDue) {
            moveToFile();
        }
        for (int i = 0; i < published.length; i++) {
            final long value = values.at(i);
            if (value != published[i]) {
                published[i] = value;
                counters[i].setRelease(value);
            }
        }
    }

    /** Unlocks the directory if it was locked for the counters. They can still be read. */
    @Override
    public void close() {
        CloseHelper.close(maker);
    }
}
