package io.quorate.node;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import io.quorate.session.SessionLimits;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;

/** Three members in virtual time, whose state machines fail at a command or at a timer. */
abstract class PoisonedCluster {
    static final long POISON = 666;
    static final long SCHEDULE = 555;        // a timer with the number POISON
    static final long OF_A_LOCK = 2;         // a timer that cannot be skipped
    static final long TIMER_MS = 20;
    static final SnapshotPolicy OFTEN = new SnapshotPolicy(5, 0, 0, 0);

    final Picky[] machines = new Picky[3];
    final ClientRequest request = ClientRequest.allocated();
    final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES + 3]);
    final List<List<Long>> held = new ArrayList<>(List.of(List.of(), List.of(), List.of()));
    int immune;                          // this member can execute everything
    boolean areAllImmune;
    boolean hasTimers;
    boolean isTimerHarmless;
    boolean isSkippingTimers;
    long session;
    InlineCluster cluster;

    static class Picky extends CellMachine {
        int timersExpired;
        int locksReleased;
        private final boolean isImmune;

        Picky(final boolean isImmune) {
            this.isImmune = isImmune;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            if (command.getLong(offset, LITTLE_ENDIAN) == POISON && !isImmune) {
                cells[0]++;                      // half of the work is done
                throw new ArithmeticException("/ by zero");
            }
            return super.apply(index, command, offset, length, reply);
        }
    }

    /** It has timers, and most cannot execute one of them. */
    final class PickyWithTimers extends Picky implements TimerStateMachine {
        private Timers timers;

        PickyWithTimers(final boolean isImmune) {
            super(isImmune);
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            if (command.getLong(offset, LITTLE_ENDIAN) == SCHEDULE) {
                timers.scheduleAfter(POISON, TIMER_MS);
                timers.scheduleAfter(OF_A_LOCK, TIMER_MS);
                timers.schedule(1, Long.MAX_VALUE - 1);
            }
            return super.apply(index, command, offset, length, reply);
        }

        @Override
        public boolean isTimerSkippable(final long id) {
            return id != OF_A_LOCK;
        }

        @Override
        public void onTimer(final long id) {
            cells[0] += id;
            if (id == OF_A_LOCK) {
                locksReleased++;
                return;
            }
            timersExpired++;
            if (!isTimerHarmless) {
                throw new ArithmeticException("/ by zero");
            }
        }
    }

    InlineCluster open(final SnapshotPolicy policy) {
        cluster = new InlineCluster(3, id -> {
            machines[id - 1] = hasTimers ? new PickyWithTimers(id == immune)
                    : new Picky(id == immune || areAllImmune);
            return machines[id - 1];
        }, id -> new MemoryLog(1024, 512), 64, policy,
                id -> new IngressConfig(256, 256, 64 << 10)
                        .with(new SessionLimits(4, 64, 600_000)).holding(held.get(id - 1)));
        return cluster;
    }

    /** Lets members run, though some stop. */
    void until(final BooleanSupplier condition) {
        for (int ms = 0; !condition.getAsBoolean(); ms++) {
            assertTrue(ms < 60_000, () -> "not within a minute: " + cluster.nodes.stream()
                    .map(node -> node.raft() + " applied=" + node.appliedIndex() + " "
                            + node.failure()).toList());
            for (final NodeAgent node : cluster.nodes) {
                try {
                    if (!node.isStopped()) {
                        node.doWork();
                    }
                } catch (final AgentTerminationException e) {
                    assertTrue(node.isStopped());
                }
            }
            cluster.pass(InlineCluster.MS);
        }
    }

    void until(final long timeNs) {
        until(() -> cluster.nowNs() >= timeNs);
    }

    void say(final Submitter submitter, final int kind, final long seq,
            final long value) {
        body.putLong(0, value, LITTLE_ENDIAN);
        request.kind(kind, 0).session(session).seq(seq, 1);
        final int length = Long.BYTES + (kind != ClientRequest.SKIP ? 0 : isSkippingTimers ? 3 : 2);
        assertEquals(Outcome.ACCEPTED, submitter.submit(request, body, 0, length));
    }

    /** Asks again while the leader waits for members, as a client does, for five seconds. */
    Reply ask(final int kind, final long seq, final long value) {
        final long endNs = cluster.nowNs() + 5_000 * InlineCluster.MS;
        Reply reply;
        do {
            reply = askOnce(kind, seq, value);
        } while (reply.outcome() == Outcome.BACK_PRESSURED && cluster.nowNs() < endNs);
        return reply;
    }

    Reply askOnce(final int kind, final long seq, final long value) {
        until(() -> cluster.leader() != null);
        final List<Reply> replies = new ArrayList<>();
        final Submitter submitter = cluster.leader().submitter(1);
        say(submitter, kind, seq, value);
        until(() -> submitter.poll(answer -> replies.add(Reply.of(answer)), 1) == 1);
        return replies.get(0);
    }

    long poisonedEntry(final int stopped) {
        until(() -> cluster.nodes.stream().filter(this::isPoisoned).count() >= stopped);
        return cluster.nodes.stream().filter(this::isPoisoned)
                .mapToLong(node -> ((ApplyException) node.failure()).index()).max().orElseThrow();
    }

    /** Has three commands agreed that share a frame; the second stops so many members. */
    long poison(final int stopped) {
        cluster.runUntil(() -> cluster.leader() != null);
        session = ask(ClientRequest.OPEN_SESSION, 0, 0).index();
        assertEquals(Outcome.COMMITTED, ask(ClientRequest.COMMAND, 1, 7).outcome());
        final Submitter submitter = cluster.leader().submitter(4);
        say(submitter, ClientRequest.COMMAND, 2, 8);
        say(submitter, ClientRequest.COMMAND, 3, POISON);
        say(submitter, ClientRequest.COMMAND, 4, 9);
        return poisonedEntry(stopped);
    }

    boolean isPoisoned(final NodeAgent node) {
        return node.failure() instanceof ApplyException;
    }

    void startAgain(final int id, final List<Long> holding) {
        cluster.node(id).onClose();
        held.set(id - 1, holding);
        cluster.start(id);
    }

    void assertAllAreAlike() {
        cluster.lead();
        for (int id = 2; id <= 3; id++) {
            assertArrayEquals(machines[0].cells, machines[id - 1].cells);
            assertEquals(cluster.node(1).sessions().hash(), cluster.node(id).sessions().hash());
        }
    }
}
