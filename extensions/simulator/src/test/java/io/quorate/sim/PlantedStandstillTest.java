package io.quorate.sim;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.raft.PlantedRaft;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs that stop the commits although a majority is alive. */
@Tag("ci")
class PlantedStandstillTest {
    private static PlantedBug inEachCycle(final Consumer<Raft> bug) {
        return new MessageForger() {
            @Override
            void onCycle(final SimulatedNode node) {
                bug.accept(node.raft());
            }
        };
    }

    /** A leader keeps leading although only its heartbeats arrive, and none of its entries. */
    @Test
    void aLeaderThatTakesHeartbeatsForProgressIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", inEachCycle(PlantedRaft::neverGivesWay));
    }

    @Test
    void aPreferredMemberThatTakesOverWithoutAMajorityIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("no needless term.*",
                seed -> Simulation.of(seed).minutes(1).nodes(5)
                        .with(Fault.PRIORITIES, Fault.PARTIAL_PARTITION)
                        .plant(inEachCycle(PlantedRaft::takesOverBlindly)));
    }

    /**
     * A member that has founded a cluster on an operator's order goes on waiting for the old log.
     */
    @Test
    void aFounderThatWaitsForTheLogItHasReplacedIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.FAILED_FOUNDER).plant(inEachCycle(PlantedRaft::remembersTheLostLog)));
    }

    /**
     * A follower reports the last of several rejections instead of the lowest, so its log is never
     * repaired.
     */
    @Test
    void aSlowFollowerThatSendsOnlyItsLastRejectionIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.SLOW_CYCLES).without(Fault.BURSTS, Fault.MIXED_SETTINGS)
                .plant(new MessageForger() {
                    @Override
                    boolean forge(final SimulatedNode node, final AppendEntries message) {
                        PlantedRaft.rejectsOnlyTheLast(node.raft(), message);
                        return true;
                    }
                }));
    }
}
