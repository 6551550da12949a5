package io.quorate.sim;

import io.quorate.internal.raft.PlantedRaft;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs of quorums and of leadership transfers. */
@Tag("ci")
class PlantedMembershipTest {
    /** By a leader that lacks entries, or by a commit or a candidate without a quorum. */
    @Test
    void aJointConfigurationOfWhichOneHalfIsEnoughIsFound(final TestInfo test) {
        final boolean[] isAfter = {false};
        assertFoundInChurn(test, "(I4 |I6 |pre-vote).*", raft -> {
            isAfter[0] = !isAfter[0];
            PlantedRaft.countsOneHalf(raft, isAfter[0]);
        });
    }

    /**
     * By a commit, a leader or a candidate without a quorum, whichever a seed brings first.
     */
    @Test
    void aLearnerThatIsCountedIsFound(final TestInfo test) {
        assertFoundInChurn(test, "(I6|check-quorum|pre-vote).*", PlantedRaft::countsLearners);
    }

    /** The old members' quorum decides for the new: of a vote or of a commit, as seeds have it. */
    @Test
    void aConfigurationThatIsInForceOnlyOnceItIsCommittedIsFound(final TestInfo test) {
        assertFoundInChurn(test, "(I6|pre-vote).*", PlantedRaft::countsAsCommitted);
    }

    private static void assertFoundInChurn(final TestInfo test, final String rule,
            final Consumer<Raft> wrong) {
        new BugHunt(test).assertFound(rule,
                seed -> Simulation.of(seed).churn(true).minutes(1).plant(inEveryCycle(wrong)));
    }

    @Test
    void aTransferWithoutAnEndIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("transfer: .*", inEveryCycle(PlantedRaft::transfersForEver));
    }

    @Test
    void aTransferToAMemberThatHasLeftIsFound(final TestInfo test) {
        assertFoundInChurn(test, "transfer: .* no longer be a voter",
                PlantedRaft::transfersToRemoved);
    }

    private static PlantedBug inEveryCycle(final Consumer<Raft> wrong) {
        return new MessageForger() {
            @Override
            void onCycle(final SimulatedNode node) {
                wrong.accept(node.raft());
            }
        };
    }
}
