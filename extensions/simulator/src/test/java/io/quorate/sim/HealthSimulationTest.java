package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.node.HealthLimits;
import io.quorate.port.ForwardingLog;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.raft.Role;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leaders with slow disks (F-15) and slow state machines (O-04), among all other trouble. */
@Tag("ci")
class HealthSimulationTest {
    private static final int SEEDS = 24;
    private static final HealthLimits LIMITS = new HealthLimits(50 * RunParameters.MILLIS,
            50 * RunParameters.MILLIS, 0, 50 * RunParameters.MILLIS, 2 * RunParameters.SECONDS, 2);
    private static final long SPELL_NS = 10 * RunParameters.SECONDS;

    /** A spell of slowness strikes every other while, and only who leads when it begins. */
    private static final class Spell {
        private long spell = -1;
        private boolean isStruck;

        boolean isStruck(final SimulatedNode node) {
            final long now = node.sim().time.nowNs() / SPELL_NS;
            if (now != spell) {
                spell = now;
                isStruck = now % 2 == 1 && node.isUp() && node.role() == Role.LEADER;
            }
            return isStruck && !node.sim().isHealed;
        }
    }

    @Test
    void aLeaderWhoseDiskIsSlowHandsOver() {
        assertHandsOver(new PlantedBug() {
            @Override
            public Storage storage(final SimulatedNode node, final Storage storage) {
                final Spell spell = new Spell();
                return new Storage(new ForwardingLog(storage.log()) {
                    private long kept;

                    @Override
                    public long durableIndex() {
                        kept = spell.isStruck(node) ? Math.min(kept, log.durableIndex())
                                : log.durableIndex();
                        return kept;
                    }
                }, storage.votes(), storage.snapshots());
            }
        });
    }

    @Test
    void aLeaderWhoseStateMachineIsSlowHandsOver() {
        assertHandsOver(new PlantedBug() {
            @Override
            public StateMachine stateMachine(final SimulatedNode node,
                    final StateMachine machine) {
                final Spell spell = new Spell();
                return new ForwardingStateMachine(machine) {
                    @Override
                    public int apply(final long index, final DirectBuffer command,
                            final int offset, final int length, final MutableDirectBuffer reply) {
                        if (spell.isStruck(node)) {
                            node.execute(
                                    node.sim().cluster.heartbeatNs() / 4);
                        }
                        return super.apply(index, command, offset, length, reply);
                    }
                };
            }
        });
    }

    private static void assertHandsOver(final PlantedBug plant) {
        long handOvers = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            handOvers += Simulation.of(seed).minutes(1).health(LIMITS).plant(plant).run().coverage()
                    .of(Role.LEADER, Event.HAND_OVER);
        }
        assertTrue(handOvers >= SEEDS / 2, handOvers + " in " + SEEDS + " seeds");
    }
}
