package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Priority and health never leave a healthy majority without a leader: a member that should not
 * lead is elected if no other can be, and hands over at once.
 */
class LastResortElectionTest {
    /** Why member 3 should not lead. */
    enum Flaw {
        PRIORITY_ZERO,
        UNHEALTHY
    }

    private static TestCluster ledByFirst(final Flaw flaw, final int size) {
        final Configuration members = Configuration.of(IntStream.rangeClosed(1, size).mapToObj(id ->
                new Configuration.Member(id, 0, MemberRole.VOTER, MemberRole.VOTER,
                id == 3 && flaw == Flaw.PRIORITY_ZERO ? 0 : 5, "")).toList());
        final TestCluster cluster = TestCluster.of(IntStream.rangeClosed(1, size).mapToObj(id ->
                new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id, members, HEARTBEAT,
                TIMEOUT_MIN,
                TIMEOUT_MAX, id).withLimits(4, 1 << 20, 16))).toArray(TestMember[]::new));
        if (flaw == Flaw.UNHEALTHY) {
            cluster.member(3).raft().onFitness(Fitness.NEEDED);
        }
        return cluster.elect(1).run(5 * HEARTBEAT);
    }

    /** Only member 3 has the newest entry when the leader fails. */
    private static TestCluster whereOnlyTheThirdCanWin(final Flaw flaw) {
        final TestCluster cluster = ledByFirst(flaw, 3);
        cluster.isolate(2);
        final long index = cluster.member(1).propose();
        cluster.runUntil("commit", () -> cluster.member(1).raft().commitIndex() >= index);
        cluster.heal();
        cluster.isolate(1);
        return cluster;
    }

    @ParameterizedTest
    @EnumSource
    void theOnlyMemberWithTheNewestEntryLeadsAndHandsOverAtOnce(
            final Flaw flaw) {
        final TestCluster cluster = whereOnlyTheThirdCanWin(flaw);
        final Raft third = cluster.member(3).raft();
        final long last = third.lastIndex();
        int ledMs = 0;
        for (int ms = 0; cluster.member(2).raft().role() != Role.LEADER; ms++) {
            assertTrue(ms < 10 * TIMEOUT_MAX / MS, () -> "no leader: " + third);
            cluster.run(MS);
            if (third.role() == Role.LEADER) {
                assertEquals(Raft.BACK_PRESSURED, cluster.member(3).propose());
                ledMs++;
            }
        }
        assertTrue(ledMs > 0 && ledMs <= 3 * HEARTBEAT / MS, "led for " + ledMs + " ms");
        assertTrue(cluster.member(2).raft().lastIndex() > last, "an entry was lost");
        cluster.run(HEARTBEAT);
        assertTrue(cluster.member(2).propose() > 0);
    }

    @ParameterizedTest
    @EnumSource
    void anInterimLeaderStaysIfNoBetterMemberAnswers(final Flaw flaw) {
        final TestCluster cluster = ledByFirst(flaw, 3);
        cluster.isolate(1);
        cluster.member(2).raft().onFitness(Fitness.UNFIT);
        cluster.runUntil("leader", () -> cluster.member(3).raft().role() == Role.LEADER);
        cluster.run(TIMEOUT_MIN);
        assertTrue(cluster.member(3).propose() > 0);
        assertEquals(3, cluster.member(2).raft().leaderId());
    }

    /** The successor can receive but not send to the others, so a second transfer is useless. */
    @Test
    void anInterimLeaderTriesOneTransferAndThenAcceptsCommands() {
        final TestCluster cluster = ledByFirst(Flaw.PRIORITY_ZERO, 5);
        cluster.isolate(1);
        cluster.isolate(4);
        cluster.cut(2, 5);
        cluster.cut(5, 2);
        cluster.member(5).raft().onFitness(Fitness.UNFIT);
        for (int second = 0; second < 8; second++) {
            cluster.run(1_000 * MS);
        }
        assertTrue(cluster.leaders().contains(3), "" + cluster.leaders());
        assertTrue(cluster.member(3).propose() > 0);
    }

    @Test
    void theOnlyVoterLeadsHoweverUnhealthyItIs() {
        final TestMember alone = new TestMember(1, 1);
        alone.raft().onFitness(Fitness.UNFIT);
        alone.timeOut().cycle().cycle();
        assertEquals(Role.LEADER, alone.raft().role());
        assertTrue(alone.propose() > 0);
    }

    /** The log of an earlier version may contain such priorities. */
    @Test
    void ifAllHavePriorityZeroElectionsStartAsUsual() {
        final Configuration members = Configuration.of(List.of(member(1), member(2)));
        assertTrue(ElectionPriority.mayStartElection(members, 1)
                && ElectionPriority.mayStartElection(members, 2));
    }

    private static Configuration.Member member(final int id) {
        return new Configuration.Member(id, 0, MemberRole.VOTER, MemberRole.VOTER, 0, "");
    }
}
