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
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.raft.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Raft with other failure detectors than the random election timeout. */
class DetectionTest {
    private static final long INTERVAL = 20 * MS;
    private static final long TIMEOUT = 30 * MS;
    private static final int RETRIES = 3;
    private static final long WORST_CASE =
            INTERVAL + RETRIES * TIMEOUT + (RETRIES - 1) * INTERVAL;

    private static Detection detection(final String detector) {
        return new Detection(new DetectorSettings(DetectorKind.parse(detector), INTERVAL, TIMEOUT,
                RETRIES, 8, 0, 3, ""), ElectionSettings.RANDOM);
    }

    private static TestCluster cluster(final int n, final String detector) {
        return TestCluster.of(IntStream.rangeClosed(1, n).mapToObj(id -> new TestMember(id,
                TestMember.config(id, n, id, 0).with(detection(detector))))
                .toArray(TestMember[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"election-timeout", "leader-check", "phi", "rtt",
        "any(phi,leader-check)"})
    void aDeadLeaderIsReplacedAndALiveOneIsKept(final String detector) {
        final TestCluster cluster = cluster(3, detector).elect(1).run(100 * TIMEOUT_MAX);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(1, cluster.member(1).raft().term());
        cluster.isolate(1);
        cluster.run(WORST_CASE + 2 * TIMEOUT_MAX);
        assertEquals(1, cluster.leaders().size());
        assertTrue(cluster.leaders().get(0) > 1);
    }

    @Test
    void aSuspicionKeepsItsTimeWhileTheMemberWaitsToStartItsElection() {
        final TestCluster cluster = cluster(3, "leader-check").elect(1).run(10 * TIMEOUT_MAX);
        final TestMember follower = cluster.member(2);
        assertEquals(0, follower.raft().status().leaderSuspectedNs());
        cluster.isolate(2);
        while (!follower.raft().election.timer.isLeaderSuspected()) {
            cluster.run(MS);
        }
        final long suspectedNs = follower.nowNs();
        assertEquals(Role.FOLLOWER, follower.raft().role());

        cluster.run(HEARTBEAT + MS);
        assertEquals(Role.PRE_CANDIDATE, follower.raft().role());
        assertEquals(suspectedNs, follower.raft().status().leaderSuspectedNs());
    }

    @Test
    void phiDetectsADeadLeaderBeforeAnyElectionTimeoutCould() {
        final TestCluster cluster = cluster(3, "phi").elect(1).run(100 * TIMEOUT_MAX);
        cluster.isolate(1);
        cluster.run(TIMEOUT_MIN - 2 * HEARTBEAT);
        assertEquals(2, cluster.member(2).raft().term(), "there was an election");
    }

    @Test
    void checksDetectALeaderThatCannotReceiveAndTheOthersKeepIt() {
        final TestCluster cluster = cluster(3, "leader-check").elect(1).run(10 * TIMEOUT_MAX);
        cluster.cut(3, 1);
        boolean wasSuspicious = false;
        for (long passed = 0; passed < 2 * WORST_CASE; passed += MS) {
            cluster.run(MS);
            wasSuspicious |= cluster.member(3).raft().role() == Role.PRE_CANDIDATE;
        }
        assertTrue(wasSuspicious);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(1, cluster.member(1).raft().term());
    }

    /** With equal timeouts the pre-vote begins in the cycle of the heartbeat. */
    @ParameterizedTest
    @ValueSource(longs = {TIMEOUT_MIN, TIMEOUT_MAX})
    void aLeaderIsTrustedAgainThoughItsAnswersArriveOnlyDuringPreVotes(final long timeoutMax) {
        final TestMember member = new TestMember(1, RaftConfig.of(TestMember.CLUSTER, 1,
                List.of(1, 2, 3), HEARTBEAT, TIMEOUT_MIN, timeoutMax, 1)
                .with(detection("leader-check")));
        final CheckReply answer = CheckReply.allocated();
        answer.speaker(TestMember.CLUSTER, 2, 1);
        boolean hasStood = false;
        do {
            assertTrue(member.nowNs() < 100 * TIMEOUT_MAX, "the leader is suspected for ever");
            member.receiveAppendEntries(2, 1, 0, 0, 0, 0);
            member.cycle(MS);
            member.outbox.take().stream().filter(letter -> letter.type() == MessageType.CHECK)
                    .forEach(letter -> answer.to(letter.read(new Check()).number(), false));
            if (member.raft().role() == Role.PRE_CANDIDATE) {
                hasStood = true;
                final Outbox wire = new Outbox();
                wire.send(1, answer.term(1).good(true));
                member.receive(wire.take().get(0));
            }
        } while (!hasStood || member.raft().role() != Role.FOLLOWER
                || member.raft().election.timer.isLeaderSuspected());
    }

    @Test
    void aLeaderThatReportsBadHealthIsReplacedBeforeItsChecksCouldFail() {
        final TestCluster cluster = cluster(3, "leader-check").elect(1).run(10 * TIMEOUT_MAX);
        cluster.member(1).raft().onFitness(Fitness.UNFIT);
        cluster.run(INTERVAL + 4 * HEARTBEAT);
        assertEquals(Role.FOLLOWER, cluster.member(1).raft().role());
        cluster.run(2 * TIMEOUT_MAX);
        assertTrue(cluster.leaders().stream().allMatch(id -> id > 1), "" + cluster.leaders());
    }

    @Test
    void aFollowerThatFailsItsChecksIsInactiveAndRemainsAMember() {
        final TestCluster cluster = cluster(3, "leader-check").elect(1).run(10 * TIMEOUT_MAX);
        assertEquals(0, cluster.member(1).raft().status().inactivePeers());
        cluster.isolate(3);
        cluster.run(WORST_CASE + HEARTBEAT);
        assertEquals(1, cluster.member(1).raft().status().inactivePeers());
        assertEquals(3, cluster.member(1).raft().configuration().members().size());
        cluster.heal();
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(0, cluster.member(1).raft().status().inactivePeers());
    }

    @Test
    void aCheckIsAnsweredInTheCycleThatReceivesIt() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        assertTrue(checked(leader, 2, 1, false).isGood());
        assertEquals(7, checked(leader, 2, 1, false).number());
        assertTrue(!checked(leader, 2, 1, true).isGood(), "a leader follows nobody");
        final TestMember follower = new TestMember(1, 3);
        follower.onAppendEntries(2, 1, 0, 0, 0);
        assertTrue(checked(follower, 2, 1, true).isGood());
        assertTrue(!checked(follower, 3, 1, false).isGood(), "a follower does not lead");
        assertTrue(!checked(follower, 3, 1, true).isGood(), "it follows another leader");
    }

    @Test
    void aCheckOfAnOldTermIsAnsweredAndANewerTermIsAdopted() {
        final TestMember leader = new TestMember(1, 3, 1, 1).becomeLeader();
        final CheckReply toOld = checked(leader, 2, 1, false);
        assertTrue(!toOld.isGood());
        assertEquals(leader.raft().term(), toOld.term());
        checked(leader, 2, 9, false);
        assertEquals(9, leader.raft().term());
        assertEquals(Role.FOLLOWER, leader.raft().role());
    }

    /** The member's reply to check 7. */
    static CheckReply checked(final TestMember member, final int from, final long term,
            final boolean ofFollower) {
        member.outbox.take();
        final Check check = Check.allocated();
        check.speaker(TestMember.CLUSTER, from, 1);
        final Outbox wire = new Outbox();
        wire.send(member.id, check.term(term).number(7).ofFollower(ofFollower));
        member.receive(wire.take().get(0));
        member.cycle();
        return member.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.CHECK_REPLY)
                .findFirst().orElseThrow().read(new CheckReply());
    }

    // ---- elasticsearch#97909 --------------------------------------------------------------------

    /** If winning reset the back-off,
            leaders that can't commit could depose each other for ever. */
    @Test
    void theBackOffIsResetWhenALeaderIsEstablishedNotWhenItIsElected() {
        final ElectionSettings backOff = new ElectionSettings(ElectionSettings.Kind.BACK_OFF, MS,
                100 * MS, 10_000 * MS, MS);
        long unestablished = 0;
        long established = 0;
        for (int seed = 0; seed < 100; seed++) {
            final TestMember member = new TestMember(1, TestMember.config(1, 3, seed, 0)
                    .with(new Detection(DetectorSettings.ELECTION_TIMEOUT, backOff)));
            for (int win = 0; win < 5; win++) {
                stepDown(win(member));
            }
            unestablished += waitNs(member);
            win(member).onAppendReply(2, member.raft().term(), member.raft().lastIndex());
            stepDown(member);
            established += waitNs(member);
        }
        assertTrue(unestablished / 100 > 150 * MS, "mean " + unestablished / 100);
        assertTrue(established / 100 < 3 * MS, "mean " + established / 100);
    }

    private static TestMember win(final TestMember member) {
        member.cycle(member.raft().election.timer.deadlineNs() - member.nowNs()
                - TIMEOUT_MAX);
        return member.becomeLeader();
    }

    private static void stepDown(final TestMember leader) {
        assertEquals(Role.LEADER, leader.raft().role());
        leader.cycle(TIMEOUT_MIN + MS).cycle();
        assertEquals(Role.FOLLOWER, leader.raft().role());
    }

    private static long waitNs(final TestMember member) {
        return member.raft().election.timer.deadlineNs() - member.nowNs();
    }
}
