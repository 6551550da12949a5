package io.quorate.node;

import static io.quorate.node.InlineCluster.MAX_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.config.Adapters;
import io.quorate.port.BatchListener;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In steady state, three nodes and their client in one thread allocate nothing per command. */
class AllocationTest {
    private static final ThreadMXBean THREADS =
            (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int WARM_UP = 300_000;
    private static final int COMMANDS = 200_000;
    private static final int WINDOW = 64;
    private static final int SEGMENT_BYTES = 4 << 20;
    private static final int KEPT = 20_000;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[32]);
    private final AnswerHandler onAnswer = answer -> committed(answer.outcome());
    private long committed;

    private void committed(final Outcome outcome) {
        committed += outcome == Outcome.COMMITTED ? 1 : 0;
    }

    @Test
    void aCommandAllocatesNothingOnTheLogInMemory() {
        assertEquals(0, bytesPerCommand(id -> new MemoryLog(1 << 20, MAX_ENTRY)));
    }

    @Test
    void aCommandAllocatesNothingOnTheMappedLog(@TempDir final Path directory) {
        final List<Storage> storages = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> Adapters.storage("mapped")
                        .open(new StorageFactory.Settings(directory.resolve("member-" + id), 77, id,
                                Durability.PAGE_CACHE, true, SEGMENT_BYTES, MAX_ENTRY)))
                .toList();
        try {
            assertEquals(0, bytesPerCommand(id -> storages.get(id - 1).log()));
        } finally {
            CloseHelper.closeAll(storages);
        }
    }

    /** Schedules a timer with each command, and has it expire a little later. */
    private static final class TimerMachine
            implements
                StateMachine,
                TimedStateMachine,
                TimerStateMachine,
                BatchListener {
        private Timers timers;
        private long nowMs;
        private long expired;

        @Override
        public int apply(final long index, final DirectBuffer buffer, final int offset,
                final int length, final MutableDirectBuffer reply) {
            timers.schedule(index & 0xFFFF, nowMs + 5);
            return 0;
        }

        @Override
        public void onTime(final long timeMs) {
            nowMs = timeMs;
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
            expired++;
        }

        @Override
        public void onBatchEnd(final long index) {
            timers.cancel(index);
        }
    }

    @Test
    void aCommandOfAStateMachineWithTimersAllocatesNothing() {
        final TimerMachine first = new TimerMachine();
        assertEquals(0, bytesPerCommand(id -> id == 1 ? first : new TimerMachine(),
                id -> new MemoryLog(1 << 20, MAX_ENTRY)));
        assertTrue(first.expired > COMMANDS / 100, first.expired + " timers have expired");
    }

    @Test
    void aCommandOfASessionAllocatesNothing() {
        try (InlineCluster cluster = new InlineCluster(3, id -> InlineCluster.ECHO,
                id -> new MemoryLog(1 << 20, MAX_ENTRY), 2 * WINDOW)) {
            final SessionClient client = new SessionClient(cluster.lead());
            client.open(cluster);
            client.commit(cluster, WARM_UP, () -> purge(cluster));
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            client.commit(cluster, COMMANDS, () -> purge(cluster));
            final long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            assertEquals(0, bytes / COMMANDS);
            assertEquals(WARM_UP + COMMANDS, client.committed());
        }
    }

    private long bytesPerCommand(final IntFunction<LogStorage> logs) {
        return bytesPerCommand(id -> InlineCluster.ECHO, logs);
    }

    private long bytesPerCommand(final IntFunction<StateMachine> machines,
            final IntFunction<LogStorage> logs) {
        try (InlineCluster cluster = new InlineCluster(3, machines, logs, 2 * WINDOW)) {
            final Submitter submitter = cluster.lead().submitter(WINDOW);
            commit(cluster, submitter, WARM_UP);
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            commit(cluster, submitter, COMMANDS);
            final long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            return bytes / COMMANDS;
        }
    }

    private void commit(final InlineCluster cluster, final Submitter submitter,
            final long count) {
        final long target = committed + count;
        while (committed < target) {
            while (submitter.submit(committed, command, 0, 32) == Outcome.ACCEPTED) {
                // as long as the window allows
            }
            cluster.cycle();
            cluster.pass(10_000);
            submitter.poll(onAnswer, WINDOW);
            purge(cluster);
        }
    }

    /** As a snapshot would allow it: the memory of old entries serves for new ones. */
    private static void purge(final InlineCluster cluster) {
        for (int id = 1; id <= 3; id++) {
            final LogStorage log = cluster.log(id);
            final long index = Math.min(log.durableIndex(), cluster.node(id).appliedIndex()) - KEPT;
            if (index > log.firstIndex() + KEPT) {
                log.purgeTo(index);
            }
        }
    }
}
