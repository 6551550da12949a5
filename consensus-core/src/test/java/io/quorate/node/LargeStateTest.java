package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.SnapshotPart;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Records of a snapshot that are longer than a block. */
class LargeStateTest {
    private static final int LONG = SnapshotPart.MAX_RECORD_LENGTH + (1 << 20) + 3;
    private static final UnsafeBuffer STATE = new UnsafeBuffer(new byte[LONG]);

    static {
        new SplittableRandom(1).nextBytes(STATE.byteArray());
    }

    private final Machine[] machines = new Machine[4];
    private SnapshotView view = SnapshotView.of(STATE);
    private InlineCluster cluster;

    private final class Machine implements StateMachine {
        final List<String> restored = new ArrayList<>();

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            return view;
        }

        @Override
        public void beginRestore() {
            restored.clear();
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            restored.add(length + " " + Crc32c.of(record, offset, length));
        }
    }

    private static String record(final int offset, final int length) {
        return length + " " + Crc32c.of(STATE, offset, length);
    }

    private void begin(final int size) {
        cluster = new InlineCluster(size, id -> machines[id] = new Machine(),
                id -> new MemoryLog(1024, 512), 64, SnapshotPolicy.OFF);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void commit(final int count) {
        final Client client = new Client(cluster.lead(), 1);
        for (int i = 0; i < count; i++) {
            final int before = i;
            client.submit(i, "command " + i);
            cluster.runUntil(() -> client.answers().size() > before);
            assertTrue(client.answers.get(i).contains("COMMITTED"), client.answers::toString);
        }
    }

    private boolean hasSnapshot(final NodeAgent node) {
        return cluster.countersOf(node).get(NodeCounter.SNAPSHOT_INDEX) > 0;
    }

    @Test
    void aStateInOneBufferIsWrittenBetweenCommitsAndReachesAMemberWhole() {
        begin(3);
        commit(1);
        final NodeAgent leader = cluster.lead();
        final int away = cluster.id(cluster.aFollower());
        cluster.node(away).onClose();
        commit(100);
        leader.takeSnapshot();
        commit(20);
        assertFalse(hasSnapshot(leader), "it was written at once");
        cluster.runUntil(() -> cluster.log(cluster.id(leader)).firstIndex() > 10);
        cluster.start(away);
        cluster.lead();
        assertEquals(List.of(record(0, LONG)), machines[away].restored);
    }

    @Test
    void longAndShortRecordsComeBackInTheirOrderWhetherTheirBytesChangeOrNot() {
        view = new SnapshotView() {
            @Override
            public boolean write(final SnapshotSink sink, final int maxBytes) {
                final UnsafeBuffer reused = new UnsafeBuffer(STATE.byteArray().clone());
                sink.put(reused, 1, 10);
                sink.put(reused, 2, LONG - 2);
                sink.put(reused, 3, 0);
                sink.putUnchanging(STATE, 4, 1 << 17);
                sink.put(reused, 5, 100_000);
                sink.putUnchanging(STATE, 6, 7);
                reused.setMemory(0, LONG, (byte) 0);
                return true;
            }

            @Override
            public void close() {
                // nothing is held
            }
        };
        begin(1);
        commit(1);
        cluster.node(1).takeSnapshot();
        cluster.runUntil(() -> hasSnapshot(cluster.node(1)));
        cluster.node(1).onClose();
        cluster.start(1);
        cluster.lead();
        assertEquals(List.of(record(1, 10), record(2, LONG - 2), record(3, 0), record(4, 1 << 17),
                record(5, 100_000), record(6, 7)), machines[1].restored);
    }

    @Test
    void aSnapshotWaitsForTheUpgradeAndTheMemberSaysWhatHelps() {
        begin(3);
        cluster.nodes.forEach(node -> node.raft().upgrade().actAsBuild(6, 6));
        commit(1);
        final int id = cluster.id(cluster.aFollower());
        cluster.node(id).onClose();
        cluster.start(id);
        cluster.node(id).takeSnapshot();
        cluster.run(500 * MS);
        assertFalse(hasSnapshot(cluster.node(id)));
        assertEquals(1, cluster.logged("WARNING .*takes no snapshot.*").size());

        assertTrue(cluster.lead().raft().transfer(id) > 0);

        cluster.runUntil(() -> hasSnapshot(cluster.node(id)));
    }
}
