package io.quorate.studies;

import io.quorate.benchmarks.virtual.VirtualCluster;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.node.NodeCounter;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One member after another is away for a while and comes back, in virtual time: it lacks entries,
 * and gets them from its leader's log, or in their place its snapshot.
 */
final class FollowerCatchUpSimulation {
    private static final int AT_ONCE = 100;
    private static final int PAYLOAD = 32;

    private final VirtualCluster cluster;
    private final UnsafeBuffer command = new UnsafeBuffer(ByteBuffer.allocate(PAYLOAD));

    /** A cluster whose state machines have so many bytes of state. */
    FollowerCatchUpSimulation(final VirtualClusterSettings settings, final int stateBytes) {
        cluster = new VirtualCluster(settings, 0, () -> new FixedSizeSnapshotState(stateBytes),
                VirtualCluster.INGRESS);
    }

    /**
     * Measures how long a restarted follower takes to catch up after missing {@code commands}
     * commands.
     *
     * @param isCompacted whether the leader must send a snapshot instead of the entries
     * @return nanoseconds
     */
    long next(final int commands, final boolean isCompacted) {
        cluster.until(cluster::isSettled);
        compactAll();
        final SimulatedNode leader = cluster.leader();
        final SimulatedNode away = cluster.nodes().stream().filter(node -> node != leader)
                .findFirst().orElseThrow();
        away.crash(false);
        for (int i = 0; i < commands; i += AT_ONCE) {
            commit(leader);
        }
        if (isCompacted) {
            compact(leader);
        }
        cluster.pass(cluster.random().nextLong(cluster.settings().heartbeatNs()));
        final long all = leader.raft().commitIndex();
        final long fromNs = cluster.nowNs();
        away.startIfDown();
        cluster.until(() -> away.agent().appliedIndex() >= all);
        if (isCompacted != snapshotIndex(away) >= all) {
            throw new IllegalStateException("the follower should have caught up from the "
                    + (isCompacted ? "snapshot" : "log") + ", but did not");
        }
        return cluster.nowNs() - fromNs;
    }

    private void commit(final SimulatedNode leader) {
        for (int i = 0; i < AT_ONCE; i++) {
            cluster.propose(leader, command);
        }
        final long last = leader.raft().lastIndex();
        cluster.until(() -> leader.agent().appliedIndex() >= last);
    }

    /** Compacts all logs, so that the entries of earlier trials do not fill the memory. */
    private void compactAll() {
        cluster.nodes().forEach(this::compact);
    }

    private void compact(final SimulatedNode node) {
        final long applied = node.agent().appliedIndex();
        if (snapshotIndex(node) < applied) {
            node.agent().takeSnapshot();
            node.wakeSoon();
            cluster.until(() -> snapshotIndex(node) >= applied);
        }
    }

    private static long snapshotIndex(final SimulatedNode node) {
        return node.counters().get(NodeCounter.SNAPSHOT_INDEX);
    }

    /** A state of constant bytes, which only gives snapshots a size. */
    private static final class FixedSizeSnapshotState implements StateMachine {
        private static final int RECORD_BYTES = 16 << 10;
        private static final UnsafeBuffer RECORD =
                new UnsafeBuffer(ByteBuffer.allocate(RECORD_BYTES));

        private final int records;

        FixedSizeSnapshotState(final int bytes) {
            records = Math.max(1, bytes / RECORD_BYTES);
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            return new View();
        }

        @Override
        public void beginRestore() {
            // its bytes are those that come
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            // its bytes are these already
        }

        private final class View implements SnapshotView {
            private int written;

            @Override
            public boolean write(final SnapshotSink sink, final int maxBytes) {
                for (int bytes = 0; bytes < maxBytes && written < records; bytes += RECORD_BYTES) {
                    sink.put(RECORD, 0, RECORD_BYTES);
                    written++;
                }
                return written == records;
            }

            @Override
            public void close() {
                // nothing was kept for it
            }
        }
    }
}
