package io.quorate.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member changes its address. */
class MovedMemberTest extends MembershipTestCluster {
    @Test
    void aMemberThatMovesKeepsItsStorageItsRoleAndItsPriority() {
        assertEquals(ChangeState.DONE, changed(c -> c.priority(3, 5)));
        final Configuration.Member before = leader().raft().configuration().member(3);
        assertEquals(ChangeState.DONE, changed(c -> c.move(3, "new:1")));
        for (int id = 1; id <= 3; id++) {
            final Configuration.Member moved = cluster.member(id).raft().configuration().member(3);
            assertEquals("new:1", moved.address());
            assertEquals(before.identity(), moved.identity());
            assertEquals(MemberRole.VOTER, moved.after());
            assertEquals(5, moved.priority());
        }
        agree(1, 2, 3);
    }

    @Test
    void addingAnExistingMemberExplainsHowToMoveOrReplaceIt() {
        final String said = assertThrows(IllegalArgumentException.class,
                () -> change(c -> c.move(3, "old:1").add(3, MemberRole.VOTER, "new:1")))
                .getMessage();
        assertTrue(said.startsWith("member 3 already exists, at old:1; "), said);
        assertTrue(said.contains("move it to its new address")
                && said.contains("remove it first"), said);
    }

    /** An aborted change leaves a learner behind, and the operator repeats the command. */
    @Test
    void aMemberThatRemainedALearnerCanBeAddedAgain() {
        final MembershipChange again =
                MembershipChange.of(Configuration.ofVoters(List.of(1, 2, 3)), 7)
                        .add(4, MemberRole.LEARNER, "new:4").add(4, MemberRole.VOTER, "new:4");
        assertEquals(List.of(new MembershipChange.Wanted(4, MemberRole.VOTER,
                Configuration.DEFAULT_PRIORITY, "new:4")),
                again.members().stream().filter(member -> member.id() == 4).toList());
    }
}
