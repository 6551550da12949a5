package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Snapshots that nobody waits for keep out of the way of commands. */
class BackgroundSnapshotTest {
    private static final int SLICE = 32 << 10;
    private static final int SLICES = 256;               // at its pace, these take 268 ms

    private InlineCluster cluster;
    private Client client;
    private int written;

    private void begin(final int size, final SnapshotPolicy policy) {
        cluster = new InlineCluster(size, id -> size > 1 ? new CellMachine() : new LargeMachine(),
                id -> new MemoryLog(1 << 20, 512), 64, policy);
        client = new Client(cluster.lead(), 64);
    }

    private void beginLargeSnapshot() {
        begin(1, new SnapshotPolicy(2, 0, 0, 0));
        commitFor(3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Commits a command each millisecond, and lets the members do all that they want to. */
    private void commitFor(final int millis) {
        for (int i = 0; i < millis; i++) {
            client.submit(i, "command");
            runFor(1);
            client.answers();
        }
    }

    private void runFor(final int millis) {
        for (int i = 0; i < millis; i++) {
            finishWork();
            cluster.pass(MS);
        }
    }

    private void finishWork() {
        for (int idle = 0; idle < 2;) {
            idle = cluster.cycle() == 0 ? idle + 1 : 0;
        }
    }

    private long newest(final int id) {
        return cluster.counters.get(id - 1).get(NodeCounter.SNAPSHOT_INDEX);
    }

    @Test
    void whileCommandsArriveASnapshotTakesAboutASliceInEachMillisecond() {
        beginLargeSnapshot();
        commitFor(100);
        assertTrue(written > 90 && written < 110, written + " slices");

        commitFor(200);
        assertTrue(newest(1) > 0);
    }

    @Test
    void aMemberThatPausesMayWaitInTheKernelButNotUntilItsHeartbeat() {
        beginLargeSnapshot();
        finishWork();
        final long idleNs = cluster.node(1).cycle().idleNs();
        assertTrue(idleNs > MS && idleNs <= 2 * MS, idleNs + " ns");
    }

    @Test
    void aSnapshotThatIsAskedForIsWrittenAtOnce() {
        beginLargeSnapshot();
        cluster.node(1).takeSnapshot();
        commitFor(1);
        assertTrue(newest(1) > 0, written + " slices");
    }

    @Test
    void aMemberWithoutCommandsFinishesItsSnapshotAtOnce() {
        beginLargeSnapshot();
        runFor(130);
        assertTrue(newest(1) > 0, written + " slices");
    }

    @Test
    void membersTakeTurnsWhereverTheirLastSnapshotsWere() {
        begin(3, new SnapshotPolicy(0, 8_000, 0, 0, SnapshotPolicy.AUTO.scaling()));
        final Random random = new Random(106);
        for (int round = 0; round < 20; round++) {
            final NodeAgent follower = cluster.aFollower();
            if (round % 2 == 0) {
                follower.onClose();
                cluster.start(cluster.id(follower));
            } else {
                for (final NodeAgent member : cluster.nodes) {
                    member.takeSnapshot();
                    commitFor(1 + random.nextInt(20));
                }
            }
            commitFor(600 + random.nextInt(100));
            assertApart();
        }
    }

    private void assertApart() {
        final long[] at = IntStream.rangeClosed(1, 3).mapToLong(this::newest).sorted().toArray();
        assertTrue(at[0] > cluster.leader().appliedIndex() - 600, Arrays.toString(at));
        assertTrue(at[1] - at[0] >= 10 && at[2] - at[1] >= 10, Arrays.toString(at));
    }

    @Test
    void aLimitThatIsSetHoldsExactlyOnEachMember() {
        begin(3, new SnapshotPolicy(100, 0, 0, 0));
        commitFor(150);
        assertEquals(List.of(100L, 100L, 100L),
                IntStream.rangeClosed(1, 3).mapToObj(this::newest).toList());
    }

    private final class LargeMachine extends CellMachine {
        @Override
        public SnapshotView snapshot() {
            written = 0;
            return new SnapshotView() {
                @Override
                public boolean write(final SnapshotSink sink, final int maxBytes) {
                    sink.put(new UnsafeBuffer(new byte[SLICE]), 0, SLICE);
                    return ++written == SLICES;
                }

                @Override
                public void close() {
                }
            };
        }
    }
}
