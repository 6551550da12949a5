package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.raft.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections after the leader's host has reported that its process ended. */
class ConnectionLossTest {
    private static final long SLOT = TestMember.config(1, 3, 1, 0).electionSlotNs();

    private static TestCluster cluster(final int n, final String detector, final long promiseNs) {
        final Detection detection = new Detection(new DetectorSettings(
                DetectorKind.parse(detector), 20 * MS, 30 * MS, 3, 8, 0, 3, ""),
                ElectionSettings.RANDOM);
        return TestCluster.of(IntStream.rangeClosed(1, n).mapToObj(id -> new TestMember(id,
                TestMember.config(id, n, id, promiseNs).with(detection)))
                .toArray(TestMember[]::new))
                .elect(1).run(20 * TIMEOUT_MAX);
    }

    private static void tell(final TestCluster cluster, final int member) {
        cluster.member(member).raft().onConnectionLost(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"election-timeout", "leader-check", "phi", "rtt"})
    void theMostPreferredMemberLeadsWithoutWaitingForATimeout(final String detector) {
        final TestCluster cluster = cluster(5, detector, 0);
        cluster.isolate(1);
        IntStream.rangeClosed(2, 5).forEach(id -> tell(cluster, id));
        cluster.run(SLOT);
        assertTrue(cluster.leaders().contains(2), "" + cluster.leaders());
        assertEquals(2, cluster.member(2).raft().term(), "in one election");
    }

    @Test
    void aMemberThatLearnsOfTheLossLaterDelaysNoElection() {
        final TestCluster cluster = cluster(3, "election-timeout", 0);
        cluster.isolate(1);
        tell(cluster, 2);
        cluster.run(MS);
        assertTrue(!cluster.leaders().contains(2), "without the other's vote");
        tell(cluster, 3);
        cluster.run(SLOT);
        assertTrue(cluster.leaders().contains(2), "" + cluster.leaders());
    }

    @Test
    void aVoterThatLearnsOfTheLossWithTheRequestIsAskedAgain() {
        final TestCluster cluster = cluster(3, "election-timeout", 0);
        cluster.isolate(1);
        tell(cluster, 2);
        cluster.member(2).cycle();
        cluster.deliver();                    // received while the voter still sticks to its leader
        tell(cluster, 3);
        cluster.run(SLOT);
        assertTrue(cluster.leaders().contains(2), "" + cluster.leaders());
    }

    @Test
    void aRepeatedRequestForAGrantedVoteIsGrantedAgain() {
        final TestMember voter = new TestMember(3, TestMember.config(3, 3, 1, 0));
        voter.onAppendEntries(1, 1, 0, 0, 0);
        voter.raft().onConnectionLost(1);
        voter.cycle(MS);

        final List<String> first = voter.onRequestVote(2, 2, 0, 0);

        assertEquals(2, voter.raft().votedFor());
        assertEquals(first, voter.onRequestVote(2, 2, 0, 0));
    }

    @Test
    void theNextMemberStartsAnElectionIfTheFirstIsGoneToo() {
        final TestCluster cluster = cluster(5, "election-timeout", 0);
        cluster.isolate(1);
        cluster.isolate(2);
        IntStream.rangeClosed(3, 5).forEach(id -> tell(cluster, id));
        cluster.run(2 * SLOT);
        assertTrue(cluster.leaders().contains(3), "" + cluster.leaders());
    }

    /** A preferred member that can send but not receive asks for ever and never wins. */
    @Test
    void aCandidateYieldsToAPreferredOneOnlyOnceUntilThereIsALeader() {
        final TestMember member = new TestMember(3, TestMember.config(3, 5, 1, 0));
        for (int term = 1; term <= 2; term++) {
            member.onAppendEntries(1, term, 0, 0, 0);
            member.raft().onConnectionLost(1);
            member.cycle(MS).cycle(SLOT);
            assertEquals(Role.PRE_CANDIDATE, member.raft().role());
            member.onRequestVote(2, term + 1, 0, 0, true);
            assertEquals(Role.FOLLOWER, member.raft().role());
            member.timeOut();
            assertEquals(Role.PRE_CANDIDATE, member.raft().role());
            member.onRequestVote(2, term + 1, 0, 0, true);
            assertEquals(Role.PRE_CANDIDATE, member.raft().role(), "in term " + term);
        }
    }

    @Test
    void aPromiseIsKeptEvenIfTheLeaderIsGone() {
        final TestCluster cluster = cluster(3, "election-timeout", TIMEOUT_MIN);
        cluster.isolate(1);
        tell(cluster, 2);
        tell(cluster, 3);
        cluster.run(TIMEOUT_MIN - 2 * HEARTBEAT);
        assertEquals(1, cluster.member(2).raft().term());
        assertEquals(1, cluster.member(3).raft().term());
        cluster.run(2 * HEARTBEAT + SLOT);
        assertTrue(cluster.leaders().contains(2), "" + cluster.leaders());
    }

    @Test
    void aLeaderStaysWhileOnlyOneMemberHasLostIt() {
        final TestCluster cluster = cluster(3, "election-timeout", 0);
        for (int i = 0; i < 20; i++) {
            tell(cluster, 2);
            cluster.run(HEARTBEAT);
        }
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(1, cluster.member(1).raft().term());
    }

    @Test
    void aFollowerWhoseProcessIsGoneIsInactiveAtOnceUntilItAnswers() {
        final TestCluster cluster = cluster(3, "leader-check", 0);
        cluster.isolate(3);
        cluster.member(1).raft().onConnectionLost(3);
        cluster.run(MS);
        assertEquals(1, cluster.member(1).raft().status().inactivePeers());
        cluster.heal();
        cluster.run(4 * TIMEOUT_MAX);
        assertEquals(0, cluster.member(1).raft().status().inactivePeers());
    }
}
