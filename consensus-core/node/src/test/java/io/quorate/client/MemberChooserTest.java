package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In virtual time. */
class MemberChooserTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final long MAX = Duration.ofMinutes(30).toNanos();
    private static final long NOW = Long.MAX_VALUE - 2 * MINUTE;     // nanoTime may wrap

    private final MemberChooser members = new MemberChooser(List.of(1, 2, 3), MINUTE, MAX);

    @ParameterizedTest
    @CsvSource({
        "1,  60.000", "2,  84.852", "3, 120.000", "4, 169.705", "5, 240.000", "6, 339.411",
        "7, 480.000", "8, 678.822", "9, 960.000", "10, 1357.645", "11, 1800.000", "30, 1800.000"})
    void aMemberIsDeadForLongerAfterEachFailureInARow(final int failures, final double seconds) {
        for (int i = 0; i < failures; i++) {
            members.failed(2, NOW);
        }
        final long deadNs = (long) (seconds * 1e9);
        assertTrue(members.isDead(2, NOW + deadNs - 1_000_000));
        assertFalse(members.isDead(2, NOW + deadNs + 1_000_000));
    }

    @Test
    void aReplyEndsTheDeadTimeAndResetsTheFailureCount() {
        members.failed(2, NOW);
        members.failed(2, NOW);
        members.answered(2);
        assertFalse(members.isDead(2, NOW));
        members.failed(2, NOW);
        assertFalse(members.isDead(2, NOW + MINUTE));
    }

    @Test
    void aMemberHasJustFailedForAShorterTimeThanItIsDead() {
        assertFalse(members.hasJustFailed(2, NOW, 5));
        members.failed(2, NOW);
        assertTrue(members.hasJustFailed(2, NOW + 4, 5));
        assertFalse(members.hasJustFailed(2, NOW + 5, 5));
        assertTrue(members.isDead(2, NOW + 5));
        assertFalse(members.hasJustFailed(3, NOW, 5));
    }

    @Test
    void theNextMemberIsTheNextLiveOneInTurn() {
        assertEquals(1, members.nextAfter(0, NOW));
        assertEquals(2, members.nextAfter(1, NOW));
        assertEquals(1, members.nextAfter(3, NOW));
        members.failed(2, NOW);
        assertEquals(3, members.nextAfter(1, NOW));
        assertEquals(2, members.nextAfter(1, NOW + MINUTE));
    }

    @Test
    void afterARefusalByTheOnlyLiveMemberADeadOneIsAsked() {
        assertEquals(2, members.nextAfterRefusal(1, NOW));
        members.failed(2, NOW);
        assertEquals(3, members.nextAfterRefusal(1, NOW));
        members.failed(3, NOW - 7);
        assertEquals(3, members.nextAfterRefusal(1, NOW));
        assertEquals(1, members.nextAfter(3, NOW));

        assertEquals(9, new MemberChooser(List.of(9), MINUTE, MAX).nextAfterRefusal(9, NOW));
    }

    @Test
    void followersThatNameAFormerLeaderDoNotSetTheSearchBack() {
        final MemberChooser five = new MemberChooser(List.of(1, 2, 3, 4, 5), MINUTE, MAX);
        assertEquals(2, five.nextAfterRefusal(1, NOW));
        five.onRedirect(2);                              // to member 1
        assertEquals(3, five.nextAfterRefusal(1, NOW));
        five.onRedirect(3);                              // to member 2, and from there to 1
        five.onRedirect(2);
        assertEquals(4, five.nextAfterRefusal(1, NOW));
        assertEquals(5, five.nextAfterRefusal(4, NOW));
    }

    @Test
    void aFormerLeaderThatHasJustRefusedIsPassedOverWhenItIsNextInTurn() {
        members.onRedirect(1);
        assertEquals(3, members.nextAfterRefusal(2, NOW));
    }

    @Test
    void aRedirectIsForgottenOnceALeaderHasCommitted() {
        members.onRedirect(1);
        members.onLeader(3, NOW);
        assertEquals(1, members.nextAfterRefusal(3, NOW));
    }

    @Test
    void theSearchGoesOnAfterTheRefusingMemberIfTheOneThatNamedItHasLeft() {
        members.onRedirect(1);
        members.members(List.of(2, 3, 4));
        assertEquals(4, members.nextAfterRefusal(3, NOW));
    }

    @Test
    void whileTwoLiveMembersKeepRefusingEachDeadOneIsAskedNowAndThen() {
        final MemberChooser five = new MemberChooser(List.of(1, 2, 3, 4, 5), MINUTE, MAX);
        List.of(1, 2, 3).forEach(id -> five.failed(id, NOW));
        assertEquals(5, five.nextAfterManyRefusals(4, NOW + 9, 10));
        for (final int dead : List.of(1, 2, 3)) {
            assertEquals(dead, five.nextAfterManyRefusals(4, NOW + 10, 10));
            five.failed(dead, NOW + 10);
        }
        assertEquals(4, five.nextAfterManyRefusals(5, NOW + 10, 10));
    }

    @Test
    void aReplyAfterAllHaveFailedClearsTheWholeList() {
        for (int i = 0; i < 5; i++) {
            members.failed(1, NOW);
            members.failed(2, NOW);
            members.failed(3, NOW);
        }
        members.answered(1);
        assertFalse(members.isDead(2, NOW) || members.isDead(3, NOW));
        members.failed(1, NOW);
        members.answered(2);
        assertTrue(members.isDead(1, NOW));             // 3 has not failed since
    }

    @Test
    void ifAllAreDeadEachIsAskedInTurnHoweverLongItStaysDead() {
        for (int i = 0; i < 5; i++) {
            members.failed(3, NOW - 9);
        }
        members.failed(1, NOW - 8);
        members.failed(2, NOW - 7);
        assertEquals(3, members.nextAfter(2, NOW));
        members.failed(3, NOW);
        assertEquals(1, members.nextAfter(3, NOW));
    }

    @Test
    void ifAllAreDeadTheOneWithTheOldestFailureIsAsked() {
        members.failed(1, NOW);
        members.failed(2, NOW - 7);
        members.failed(3, NOW);
        assertEquals(2, members.nextAfter(2, NOW + 1));
        assertEquals(2, members.nextAfter(3, NOW + 1));
    }
}
