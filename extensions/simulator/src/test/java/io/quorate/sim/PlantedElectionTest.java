package io.quorate.sim;

import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.raft.PlantedRaft;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs that let the wrong member lead, or nobody. */
@Tag("ci")
class PlantedElectionTest {
    /** Empty members elect a leader although another member has said that it has a log. */
    @Test
    void aClusterThatIsFoundedBesideALogIsFound(final TestInfo test) {
        final PlantedBug plant = new MessageForger() {
            @Override
            void onCycle(final SimulatedNode node) {
                PlantedRaft.votesUnnamed(node.raft());
            }

            @Override
            boolean forge(final SimulatedNode node, final VoteReply reply) {
                reply.hasLog(false);
                if (reply.refusal() == VoteRefusal.HEARS_LEADER) {
                    reply.refusal(VoteRefusal.LOG_BEHIND).remainingNs(0);
                }
                return true;
            }
        };
        new BugHunt(test).assertFound("I4 .*", seed -> Simulation.of(seed).minutes(1).nodes(3)
                .with(Fault.EMPTY_BESIDE_OLD).plant(plant));
    }

    /** A member with priority 0 never starts an election, even when nobody else can win. */
    @Test
    void aPriorityOfZeroThatIsAVetoIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.PRIORITIES).plant(new MessageForger() {
                    @Override
                    void onCycle(final SimulatedNode node) {
                        PlantedRaft.vetoesItself(node.raft());
                    }
                }));
    }

    /** All survivors keep priority 0, and none starts an election. */
    @Test
    void aRecoveryThatLeavesNobodyWillingToLeadIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.PRIORITIES, Fault.RECOVERY).plant(new MessageForger() {
                    @Override
                    void onCycle(final SimulatedNode node) {
                        PlantedRaft.recoversUnwilling(node.raft());
                    }
                }));
    }

    /**
     * A candidate always yields to a preferred candidate, even to one that cannot win. Here the
     * preferred member can send but not receive.
     */
    @Test
    void aMemberThatMakesWayAgainAndAgainIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1).nodes(5)
                .churn(false).with(Fault.HALF_MENDED, Fault.LONG_ROUND_TRIP)
                .without(Fault.LATE_FOUNDER, Fault.REPLACED_DISK).plant(new MessageForger() {
                    @Override
                    void onCycle(final SimulatedNode node) {
                        PlantedRaft.makesWayAgain(node.raft());
                    }
                }));
    }
}
