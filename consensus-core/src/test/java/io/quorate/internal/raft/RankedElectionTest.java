package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections with {@code election = ranked}, after member 1 has fallen silent as the leader. */
class RankedElectionTest {
    private static final long TURN = 5 * MS;

    private static TestMember member(final int id, final int n, final String detector,
            final IntUnaryOperator priorities) {
        final Configuration members = Configuration.of(IntStream.rangeClosed(1, n)
                .mapToObj(each -> new Configuration.Member(each, Configuration.UNBOUND,
                        MemberRole.VOTER, MemberRole.VOTER, priorities.applyAsInt(each), ""))
                .toList());
        return new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id, members, HEARTBEAT,
                TIMEOUT_MIN, TIMEOUT_MAX, id).with(new Detection(
                        new DetectorSettings(DetectorSettings.ELECTION_TIMEOUT.kinds(), 20 * MS,
                                30 * MS, 1, 8, 0, 3, "").named(detector),
                        ElectionSettings.RANKED)));
    }

    private static TestCluster cluster(final int n, final String detector,
            final IntUnaryOperator priorities) {
        return TestCluster.of(IntStream.rangeClosed(1, n)
                .mapToObj(id -> member(id, n, detector, priorities)).toArray(TestMember[]::new))
                .elect(1).run(20 * TIMEOUT_MAX);
    }

    private static TestCluster cluster(final int n) {
        return cluster(n, "election-timeout", id -> 1);
    }

    private static void assertLeadsAfterOneVote(final int id, final TestCluster cluster) {
        assertEquals(id, cluster.leader().id);
        assertEquals(2, cluster.leader().raft().term());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void theFirstFollowerLeadsWhenTheShortestTimeoutEnds(final int n) {
        final TestCluster cluster = cluster(n);
        cluster.isolate(1);
        assertLeadsAfterOneVote(2, cluster.run(TIMEOUT_MIN + MS));
    }

    @Test
    void aHigherPriorityGoesBeforeALowerId() {
        final TestCluster cluster = cluster(5, "election-timeout", id -> id % 3 == 1 ? 2 : 1);
        cluster.isolate(1);
        assertLeadsAfterOneVote(4, cluster.run(TIMEOUT_MIN + MS));
    }

    @Test
    void aFirstFollowerWhoseLogIsBehindCostsOneTurn() {
        final TestCluster cluster = cluster(3);
        cluster.cut(1, 2);
        cluster.member(1).propose();
        cluster.run(MS).isolate(1);
        assertLeadsAfterOneVote(3, cluster.run(TIMEOUT_MIN + TURN + MS));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aFollowerThatHasMissedTheLastHeartbeatsCostsNothing(final int early) {
        final TestCluster cluster = cluster(3);
        cluster.cut(1, early);
        cluster.run(3 * HEARTBEAT).isolate(1);
        assertLeadsAfterOneVote(2, cluster.run(TIMEOUT_MIN + 2 * MS));
    }

    @Test
    void aFollowerThatHasLongBeenAskingLetsTheFirstGoFirst() {
        final TestCluster cluster = cluster(3);
        cluster.cut(1, 3);
        cluster.run(10 * TIMEOUT_MAX).isolate(1);
        assertLeadsAfterOneVote(2, cluster.run(TIMEOUT_MIN + 2 * MS));
    }

    @Test
    void aFirstFollowerThatCannotReceiveDelaysTheOthersOnlyOnce() {
        final TestCluster cluster = cluster(5);
        cluster.isolate(1);
        IntStream.rangeClosed(3, 5).forEach(id -> cluster.cut(id, 2));
        assertLeadsAfterOneVote(3, cluster.run(TIMEOUT_MIN + 6 * TURN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-check", "phi", "rtt"})
    void withAnotherDetectorTheTurnsBeginAtTheSuspicion(final String detector) {
        final TestCluster cluster = cluster(3, detector, id -> 1);
        final long beforeNs = cluster.member(2).nowNs();
        cluster.isolate(1);
        cluster.runUntil("suspicion", () -> IntStream.of(2, 3).allMatch(
                id -> cluster.member(id).raft().status().leaderSuspectedNs() > beforeNs));
        assertLeadsAfterOneVote(2, cluster.run(MS).run(TIMEOUT_MIN));
    }

    @Test
    void followersThatLearnOfANewerTermWithoutALeaderTakeTurnsToo() {
        final TestCluster cluster = cluster(3);
        cluster.isolate(1);
        IntStream.of(2, 3).forEach(id -> cluster.member(id).onAppendReply(1, 2, 0));

        assertEquals(2, cluster.run(TIMEOUT_MIN + MS).leader().id);
        assertEquals(3, cluster.leader().raft().term());
    }

    @Test
    void aFollowerThatLosesItsLeaderAloneDeposesNobody() {
        final TestCluster cluster = cluster(3);
        cluster.cut(1, 2);
        cluster.run(10 * TIMEOUT_MAX);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(1, cluster.leader().raft().term());
    }

    @Test
    void theTurnsAreALittleLongerThanTheRoundTripThatTheLeaderHasMeasured() {
        final TestCluster cluster = cluster(3);
        for (int oneWay = 0; oneWay < 200; oneWay++) {
            cluster.deliver();
            cluster.members.forEach(member -> member.cycle(0));
            cluster.members.forEach(member -> member.cycle(2 * HEARTBEAT));
        }
        final TestMember second = cluster.member(3);
        final long heardNs = second.raft().status().leaderHeardNs();
        while (second.raft().role() == Role.FOLLOWER) {
            second.cycle(MS);
        }
        final long turnNs = second.nowNs() - heardNs - TIMEOUT_MIN;
        assertTrue(turnNs > 2 * HEARTBEAT && turnNs <= 5 * HEARTBEAT, turnNs / MS + " ms");
    }
}
