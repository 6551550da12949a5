package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.storage.memory.MemoryLog;
import java.util.Arrays;
import java.util.List;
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
        final long idleNs = cluster.node(1).idleNs();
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
    void membersKeepTakingTurnsAlsoAfterAllWereAskedAtOnce() {
        begin(3, new SnapshotPolicy(100, 0, 0, 0, SnapshotPolicy.AUTO.scaling()));
        assertApartFor(2_000);

        cluster.nodes.forEach(NodeAgent::takeSnapshot);
        commitFor(110);
        assertApartFor(500);
    }

    private void assertApartFor(final int commands) {
        for (int done = 0; done < commands; done += 50) {
            commitFor(50);
            final long[] at = IntStream.rangeClosed(1, 3).mapToLong(this::newest)
                    .filter(index -> index > 0).sorted().toArray();
            for (int i = 1; i < at.length; i++) {
                assertTrue(at[i] - at[i - 1] >= 15, Arrays.toString(at));
            }
        }
        assertTrue(newest(1) > commands - 200 && newest(2) > 0 && newest(3) > 0);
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
