package io.quorate.node;

import static io.quorate.node.InlineCluster.ECHO;
import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.StateMachine;
import io.quorate.wire.EntryFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Commands that a leader takes together share a frame of its log, and nothing else. */
class CommandBatchTest {
    private static final int COUNT = 40;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[64]);
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final List<Long> answered = new ArrayList<>();

    private static InlineCluster open(final int size, final IntFunction<StateMachine> machines) {
        return new InlineCluster(size, machines, id -> new MemoryLog(1 << 20, 8 << 10), 64);
    }

    private void submit(final Submitter submitter, final int count) {
        for (int i = 1; i <= count; i++) {
            command.putLong(0, i);
            assertEquals(Outcome.ACCEPTED, submitter.submit(i, command, 0, Long.BYTES + i % 5));
        }
    }

    @Test
    void eachHasItsIndexAndItsAnswer() {
        try (InlineCluster cluster = open(3, id -> ECHO)) {
            final NodeAgent leader = cluster.lead();
            final long before = leader.raft().lastIndex();
            final Submitter submitter = leader.submitter(COUNT);
            submit(submitter, COUNT);
            cluster.runUntil(() -> submitter.poll(answer -> {
                assertEquals(Outcome.COMMITTED, answer.outcome());
                assertEquals(before + answer.correlationId(), answer.index());
                assertEquals(answer.correlationId(), answer.reply().getLong(0));
                assertEquals(Long.BYTES + answer.correlationId() % 5, answer.reply().capacity());
                answered.add(answer.correlationId());
            }, COUNT) == 0 && answered.size() == COUNT);
            cluster.lead();
            for (int id = 1; id <= 3; id++) {
                assertEquals(before + COUNT,
                        cluster.log(id).read(before + 1, before + 1, 1, frame));
                assertEquals(COUNT, EntryFrame.count(frame, 0));
            }
        }
    }

    @Test
    void asManyAreTakenAsMayBeUncommittedAndNotOneMore() {
        try (InlineCluster cluster = open(3, id -> ECHO)) {
            final NodeAgent leader = cluster.lead();
            final Submitter submitter = leader.submitter(100);
            submit(submitter, 100);
            final List<Outcome> outcomes = new ArrayList<>();
            cluster.runUntil(() -> submitter.poll(
                    answer -> outcomes.add(answer.outcome()), 100) == 0 && outcomes.size() == 100);
            assertEquals(64, outcomes.stream().filter(Outcome.COMMITTED::equals).count());
            assertEquals(36, outcomes.stream().filter(Outcome.BACK_PRESSURED::equals).count());
        }
    }

    @Test
    void aSnapshotWaitsForTheEndOfTheFrameThatASlowStateMachineIsIn() {
        final InlineCluster[] self = new InlineCluster[1];
        try (InlineCluster cluster = open(1, id -> new SlowMachine(() -> self[0].pass(MS)))) {
            self[0] = cluster;
            final NodeAgent node = cluster.lead();
            cluster.run(1_000 * MS);                     // the cluster has its identity
            final long before = node.raft().lastIndex();
            submit(node.submitter(COUNT), COUNT);
            cluster.runUntil(() -> node.appliedIndex() > before);
            assertTrue(node.appliedIndex() < before + COUNT, "in the midst of it");
            node.takeSnapshot();
            submit(node.submitter(COUNT), 20);
            final NodeCounters counters = cluster.countersOf(node);
            cluster.runUntil(() -> counters.get(NodeCounter.SNAPSHOT_INDEX) > 0);
            assertEquals(before + COUNT, counters.get(NodeCounter.SNAPSHOT_INDEX));
            cluster.runUntil(() -> node.appliedIndex() == before + COUNT + 20);
        }
    }

    /** Takes its time over each command. */
    private static final class SlowMachine extends CellMachine {
        private final Runnable pastime;

        SlowMachine(final Runnable pastime) {
            this.pastime = pastime;
        }

        @Override
        public int apply(final long index, final DirectBuffer buffer, final int offset,
                final int length, final MutableDirectBuffer reply) {
            pastime.run();
            return super.apply(index, buffer, offset, length, reply);
        }
    }
}
