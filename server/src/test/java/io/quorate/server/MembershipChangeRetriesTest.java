package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.node.MembershipView;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The removal of member 2, at leaders that follow a script. */
class MembershipChangeRetriesTest {
    private static final Configuration BEFORE = Configuration.ofVoters(List.of(1, 2));
    private static final Configuration JOINT = Configuration.of(List.of(BEFORE.member(1),
            new Member(2, 0, MemberRole.VOTER, MemberRole.NONE, 1, "")));
    private static final Configuration AFTER = Configuration.ofVoters(List.of(1));

    /** A leader's members, and how it refuses a change; null if it carries it out. */
    private record Leader(Configuration members, String refusal) {
    }

    /** For each leader that was asked, whether it was sent a change. */
    private static List<Boolean> remove(final Leader... script) {
        final Deque<Leader> leaders = new ArrayDeque<>(List.of(script));
        final List<Boolean> sent = new ArrayList<>();
        new MembershipChangeRetries(change -> change.remove(2)).run(change -> {
            final Leader leader = leaders.remove();
            sent.add(change.apply(new MembershipView(leader.members, sent.size() + 1)) != null);
            if (leader.refusal != null) {
                throw new IllegalStateException(leader.refusal);
            }
        }, Duration.ofMinutes(1));
        return sent;
    }

    @Test
    void aChangeThatTheNextLeaderFinishesIsWaitedForAndNotSentAgain() {
        assertEquals(List.of(true, false, false), remove(new Leader(BEFORE, "REFUSED: LOST"),
                new Leader(JOINT, null), new Leader(AFTER, null)));
    }

    @Test
    void aChangeThatWasLostOrStaleIsSentAgain() {
        assertEquals(List.of(true, true, true), remove(new Leader(BEFORE, "INDETERMINATE: no"),
                new Leader(BEFORE, "REFUSED: STALE_CONFIGURATION"), new Leader(BEFORE, null)));
    }

    @Test
    void anyOtherRefusalEndsIt() {
        assertEquals("REFUSED: QUORUM_LOST", assertThrows(IllegalStateException.class,
                () -> remove(new Leader(BEFORE, "REFUSED: QUORUM_LOST"))).getMessage());
    }

    @Test
    void aMemberThatWasNeverThereIsAnErrorOfTheInput() {
        assertThrows(BadInputException.class, () -> remove(new Leader(AFTER, null)));
    }
}
