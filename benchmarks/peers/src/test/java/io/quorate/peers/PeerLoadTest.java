package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.peers.adapter.PeerCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeerLoadTest {
    /** Answers its commands one by one. */
    private static class Steady implements PeerCluster {
        private final Deque<Long> outstanding = new ArrayDeque<>();
        private long applied;

        @Override
        public boolean send(final DirectBuffer command, final int offset, final int length) {
            return outstanding.add(command.getLong(offset));
        }

        @Override
        public void poll(final LongConsumer onAnswer) {
            if (!outstanding.isEmpty()) {
                applied++;
                onAnswer.accept(outstanding.remove());
            }
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public void kill(final int node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restart(final int node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long applied() {
            return applied;
        }

        @Override
        public void close() {
            // it has nothing open
        }
    }

    /** Runs an interval of ten commands, and returns whether their latencies were recorded. */
    private static boolean run(final PeerCluster peer) {
        final ClosedLoop loop = new ClosedLoop(new PeerLoadTarget(peer), 1, 32);
        final PeerLoad load = new PeerLoad(peer, loop);
        final AtomicBoolean isRecorded = new AtomicBoolean();
        load.begin();
        loop.complete(10);
        load.end(() -> isRecorded.set(true));
        return isRecorded.get();
    }

    @Test
    void onlyASystemThatAnswersInOrderHasLatencies() {
        assertTrue(run(new Steady()));
        assertFalse(run(new Steady() {
            @Override
            public boolean isOrdered() {
                return false;
            }
        }));
    }

    @Test
    void aCommandThatIsAppliedTwiceGivesNoFigure() {
        final PeerCluster repeating = new Steady() {
            @Override
            public long applied() {
                return super.applied() + 1;
            }
        };

        assertEquals("12 commands were sent and answered, but the leader has applied 13",
                assertThrows(SafetyViolation.class, () -> run(repeating)).getMessage());
    }

    @Test
    void aNodeThatEndsGivesNoFigureAndIsNotTakenForLostCommands() {
        final PeerCluster failing = new Steady() {
            private int calls;

            @Override
            public long applied() {
                if (calls++ == 0) {
                    throw new IllegalStateException("node 1 ended by itself");
                }
                return 0;
            }
        };

        assertEquals("node 1 ended by itself",
                assertThrows(IllegalStateException.class, () -> run(failing)).getMessage());
    }
}
