package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which member a client asks next, in virtual time. */
class MemberTableTest {
    private static final long SECOND = 1_000 * ScriptedClient.MS;
    private static final long MINUTE = 60 * SECOND;
    private static final long START = Long.MAX_VALUE - 2 * MINUTE;   // nanoTime may wrap

    private final ScriptedChannel channel = new ScriptedChannel();
    private MemberTable members = tableOf(3);

    private MemberTable tableOf(final int size) {
        return new MemberTable(ScriptedClient.settings(IntStream.rangeClosed(1, size).boxed()
                .collect(Collectors.toMap(id -> id, id -> ""))), channel, START);
    }

    private int next(final int named, final int leaving) {
        return next(named, leaving, 0);
    }

    private int next(final int named, final int leaving, final long searchingNs) {
        members.onChosen(leaving);
        return members.choose(named, leaving, searchingNs);
    }

    @ParameterizedTest
    @CsvSource({
        "1,  60.000", "2,  84.852", "3, 120.000", "4, 169.705", "5, 240.000", "6, 339.411",
        "7, 480.000", "8, 678.822", "9, 960.000", "10, 1357.645", "11, 1800.000", "30, 1800.000"})
    void aMemberIsDeadForLongerAfterEachFailureInARow(final int failures, final double seconds) {
        for (int i = 0; i < failures; i++) {
            members.onFailure(2);
        }
        members.nowNs += (long) (seconds * 1e9) - ScriptedClient.MS;
        assertTrue(members.isDead(2));
        members.nowNs += 2 * ScriptedClient.MS;
        assertFalse(members.isDead(2));
    }

    @Test
    void anyMessageEndsTheDeadTimeAndResetsTheFailureCount() {
        members.onFailure(2);
        members.onFailure(2);
        channel.messagesOfEach++;
        assertFalse(members.isDead(2));

        members.onFailure(2);
        assertTrue(members.isDead(2));
        members.nowNs += MINUTE;
        assertFalse(members.isDead(2));
    }

    @Test
    void aNamedLeaderIsAskedUnlessItHasFailedWithinAResponseTimeout() {
        assertEquals(3, next(3, 1));
        members.onFailure(3);
        members.nowNs += SECOND - 1;
        assertEquals(2, next(3, 1));
        members.nowNs++;
        assertEquals(3, next(3, 1));
    }

    @Test
    void theLiveMembersAreAskedInTurn() {
        assertEquals(List.of(2, 3, 1), List.of(next(0, 1), next(0, 2), next(0, 3)));
        members.onFailure(2);
        assertEquals(3, next(0, 1));
    }

    @Test
    void aConnectedMemberGoesBeforeOneThatIsNot() {
        channel.unconnected.add(2);
        assertEquals(3, next(0, 1));
    }

    @Test
    void afterARefusalByTheOnlyLiveMemberADeadOneIsAskedIfItIsConnected() {
        members.onFailure(2);
        members.onFailure(3);
        channel.unconnected.add(2);
        assertEquals(3, next(0, 1));
        channel.unconnected.add(3);
        assertEquals(1, next(0, 1));
    }

    @Test
    void followersThatNameAFormerLeaderDoNotSetTheSearchBack() {
        members = tableOf(5);
        assertEquals(List.of(2, 1, 3, 2, 1, 4), List.of(next(0, 1), next(1, 2), next(0, 1),
                next(2, 3), next(1, 2), next(0, 1)));
    }

    @Test
    void whileTwoLiveMembersKeepRefusingEachDeadOneIsAskedNowAndThen() {
        members = tableOf(5);
        members.onChosen(5);
        List.of(1, 2, 3).forEach(members::onFailure);
        members.nowNs += 5 * SECOND;
        assertEquals(5, next(0, 4, 5 * SECOND));
        for (final int dead : List.of(1, 2, 3)) {
            assertEquals(dead, next(0, 4, 6 * SECOND));
            members.onFailure(dead);
        }
        assertEquals(5, next(0, 4, 6 * SECOND));
    }

    @Test
    void ifAllAreDeadEachIsAskedInTurnHoweverLongItStaysDead() {
        List.of(1, 2, 3, 3, 3, 3).forEach(members::onFailure);
        assertEquals(List.of(2, 3, 1), List.of(next(0, 1), next(0, 2), next(0, 3)));
    }
}
