package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.StateMachine;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replies that are longer than a message of the simulated network reach their clients whole, while
 * messages are lost, reordered and refused, and leaders change.
 */
@Tag("ci")
class LongRepliesSimulationTest {
    private static final int LONGEST = 20_000;
    private static final int SEEDS = 6;

    /** Replies with so many bytes as the command says, all made from it. */
    private static final class Talker implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final int wanted = command.getInt(offset);
            for (int at = 0; at + Long.BYTES <= wanted; at += Long.BYTES) {
                reply.putLong(at, (index + at) * 0x9E37_79B9_7F4A_7C15L);
            }
            return wanted;
        }
    }

    @Test
    void longRepliesAreTheSameFromAllMembersUnderFaults() {
        final Coverage struck = new Coverage();
        long leaders = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            final SimulationReport report = Simulation.of(seed).nodes(3).minutes(2)
                    .maxReply(LONGEST).with(Fault.CLIENT).stateMachine(Talker::new)
                    .commands(random -> new byte[] {(byte) random.nextInt(),
                        (byte) random.nextInt(LONGEST >> 8), 0, 0})
                    .run();
            assertTrue(report.committed() > 100, report::toString);
            leaders += report.leaders();
            struck.add(report.coverage());
        }
        assertTrue(leaders > 2 * SEEDS, leaders + " leaders");
        for (final Fault fault : List.of(Fault.LOSS, Fault.REORDERING, Fault.BACK_PRESSURE)) {
            assertTrue(struck.of(fault) > 0, fault::toString);
        }
    }
}
