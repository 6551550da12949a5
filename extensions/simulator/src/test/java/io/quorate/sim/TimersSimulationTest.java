package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.BatchListener;
import io.quorate.port.LeadershipListener;
import io.quorate.port.MembershipListener;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Time, timers and members are the same on all members, whatever faults strike. The state machine
 * mixes everything that it is told into its replies, which the simulator compares.
 */
class TimersSimulationTest {
    private static final class Machine
            implements
                StateMachine,
                TimedStateMachine,
                TimerStateMachine,
                MembershipListener,
                LeadershipListener,
                BatchListener {
        private final AtomicLong expired;
        private Timers timers;
        private long nowMs = Long.MIN_VALUE;             // clocks may be before the epoch
        private long state;
        private long members;
        private long leadingTerm;
        private long lastIndex;

        Machine(final AtomicLong expired) {
            this.expired = expired;
        }

        private void mix(final long value) {
            state = (state ^ value) * 0x9E37_79B9_7F4A_7C15L + 1;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            lastIndex = index;
            mix(index);
            mix(nowMs);
            timers.schedule(command.getByte(offset), nowMs + 10L * command.getByte(offset + 1));
            timers.scheduleAfter(command.getByte(offset) + 32, 20L * command.getByte(offset + 1));
            mix(timers.cancel(command.getByte(offset + 2)) ? 1 : 2);
            reply.putLong(0, state);
            return Long.BYTES;
        }

        @Override
        public void onTime(final long timeMs) {
            if (timeMs < nowMs) {
                throw new IllegalStateException("time runs backwards");
            }
            nowMs = timeMs;
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
            expired.incrementAndGet();
            mix(id);
        }

        @Override
        public void onMembers(final List<Member> now) {
            final long next = now.stream().filter(Member::isVoter)
                    .mapToLong(m -> 1L << m.id()).sum();
            if (next != members) {
                members = next;
                mix(next);
            }
        }

        @Override
        public void onLeading(final long term) {
            if (leadingTerm != 0) {
                throw new IllegalStateException("leads twice");
            }
            leadingTerm = term;
        }

        @Override
        public void onLeadingEnded(final long term) {
            if (leadingTerm != term) {
                throw new IllegalStateException("did not lead in term " + term);
            }
            leadingTerm = 0;
        }

        @Override
        public void onBatchEnd(final long index) {
            if (index < lastIndex) {
                throw new IllegalStateException("a batch ended before its last command");
            }
        }

        @Override
        public SnapshotView snapshot() {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[2 * Long.BYTES]);
            copy.putLong(0, state);
            copy.putLong(Long.BYTES, members);
            return SnapshotView.of(copy);
        }

        @Override
        public void beginRestore() {
            state = 0;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            state = record.getLong(offset);
            members = record.getLong(offset + Long.BYTES);
        }
    }

    private static byte[] command(final SplittableRandom random) {
        return new byte[] {(byte) random.nextInt(64), (byte) random.nextInt(100),
            (byte) random.nextInt(64)};
    }

    /** After the outage a member with a right clock is found only by its address in the log. */
    @ParameterizedTest
    @ValueSource(longs = {243, 244})
    void theDateIsRightOnceMembersWithOutdatedFilesHaveFoundEachOther(final long seed) {
        assertTrue(Simulation.of(seed).minutes(1)
                .with(Fault.MOVED_MEMBER, Fault.DIFFERING_FILES, Fault.CLONE, Fault.LONG_OUTAGE)
                .run().coverage().of(Fault.LONG_OUTAGE) > 0);
    }

    /** The leader's clock is set a day ahead less than a heartbeat before the last command. */
    @Test
    void aDriftThatTheNextHeartbeatEndsDoesNotLastThroughQuietHours() {
        assertTrue(Simulation.of(718).minutes(5).run().coverage().of(Fault.QUIET_HOURS) > 0);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void timeTimersAndMembersAreTheSameOnAllMembersUnderFaults(final long seed) {
        final AtomicLong expired = new AtomicLong();
        final SimulationReport report = Simulation.of(seed).nodes(seed % 2 == 0 ? 3 : 5).minutes(1)
                .stateMachine(() -> new Machine(expired)).commands(TimersSimulationTest::command)
                .run();
        assertTrue(report.committed() > 100, report::toString);
        assertTrue(expired.get() > 100, expired + " timers have expired");
    }
}
