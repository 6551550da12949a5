package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator runs {@code max-state}, {@code session.replies} and owners, and checks them. */
class LimitsAndOwnersSimulationTest {
    private static final List<Fault> FAULTS =
            List.of(Fault.FULL_STATE, Fault.UNKEPT_REPLY, Fault.SESSION_OWNERS);

    private static Simulation run(final long seed) {
        return Simulation.of(seed).nodes(3).minutes(1).with(FAULTS.toArray(Fault[]::new))
                .without(Fault.UPGRADE, Fault.LATE_FOUNDER, Fault.QUIET_HOURS, Fault.LONG_OUTAGE);
    }

    @Test
    @Tag("long")
    void eachStrikesAndNoRuleBreaks() {
        final Coverage coverage = new Coverage();
        Seeds.from(1, 20, seed -> run(seed).minutes(3).run().coverage()).forEach(coverage::add);

        FAULTS.forEach(fault -> assertTrue(coverage.of(fault) > 0, fault + " never struck"));
    }

    private static void assertBreaks(final String rule, final PlantedBug bug) {
        final String sentence =
                assertThrows(SimulationFailure.class, () -> run(1).plant(bug).run()).sentence();
        assertTrue(sentence.startsWith(rule), sentence);
    }

    @Test
    void aLeaderThatIgnoresTheLimitIsFound() {
        assertBreaks("max-state:", new MessageForger() {
            @Override
            void onCycle(final SimulatedNode node) {
                node.raft().stateLimits().own(Long.MAX_VALUE / 2);
            }
        });
    }

    @Test
    void aMemberThatMistakesAnOwnerIsFound() {
        assertBreaks("owners:", new PlantedBug() {
            @Override
            public StateMachine stateMachine(final SimulatedNode node, final StateMachine machine) {
                return new ForwardingStateMachine(machine) {
                    @Override
                    public int apply(final long index, final DirectBuffer command, final int offset,
                            final int length, final MutableDirectBuffer reply) {
                        if (node.id() == 1 && command.getLong(offset) < 0) {
                            node.agent().sessions().own("another");
                        }
                        return super.apply(index, command, offset, length, reply);
                    }
                };
            }
        });
    }
}
