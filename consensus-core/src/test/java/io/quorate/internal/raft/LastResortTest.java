package io.quorate.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recovery after a majority is permanently lost: an operator names the survivors. */
class LastResortTest {
    private final TestCluster cluster = TestCluster.of(5).elect(1).run(5 * TestMember.HEARTBEAT);

    private Configuration force(final TestMember member, final Set<Integer> survivors) {
        LastResort.prepare(TestMember.config(member.id, 5, 1, 0), member.disk(), survivors);
        return LastResort.force(TestMember.config(member.id, 5, 1, 0), member.disk(), survivors);
    }

    @Test
    void theSurvivorsKeepTheEntriesOfTheLongestLog() {
        cluster.isolate(3);
        cluster.isolate(4);
        cluster.isolate(5);
        cluster.run(20 * TestMember.TIMEOUT_MAX);
        assertEquals(List.of(), cluster.leaders());
        final long last = cluster.member(1).raft().lastIndex();
        assertEquals("forced 1:voter 2:voter", force(cluster.member(1), Set.of(1, 2)).toString());
        cluster.member(1).restart();
        cluster.member(2).restart();
        cluster.runUntil("leader", () -> cluster.leaders().equals(List.of(1)));
        cluster.run(5 * TestMember.HEARTBEAT);
        assertEquals("1:voter 2:voter", cluster.member(2).raft().configuration().toString()
                .replace("forced ", ""));
        assertTrue(cluster.member(2).raft().commitIndex() > last);
    }

    @Test
    void aMajorityThatWasLeftOutNeitherDeposesTheSurvivorNorLearnsItsTerm() {
        final TestMember survivor = cluster.member(1);
        force(survivor, Set.of(1));
        survivor.restart();
        cluster.run(20 * TestMember.TIMEOUT_MAX);

        assertEquals(2, cluster.leaders().size());
        assertEquals(Role.LEADER, survivor.raft().role());
        assertEquals(1, survivor.raft().configuration().history().recoveries());
        assertTrue(cluster.member(2).raft().term() < 1_000);
        assertTrue(survivor.raft().cluster().leftOutMember() > 1);
    }

    @Test
    void aMemberThatWasLeftOutCannotBeAddedWithItsOldLog() {
        final TestMember survivor = cluster.member(1);
        force(survivor, Set.of(1));
        survivor.restart();
        List.of(3, 4, 5).forEach(cluster::isolate);
        cluster.run(5 * TestMember.TIMEOUT_MAX);
        final List<Long> old = cluster.member(2).log.terms();

        survivor.raft().change(MembershipChange.of(survivor.raft().configuration(),
                survivor.raft().configurationIndex()).add(2, MemberRole.VOTER, ""));
        cluster.run(20 * TestMember.TIMEOUT_MAX);

        assertEquals(ChangeState.ABORTED, survivor.raft().changeState());
        assertEquals(old, cluster.member(2).log.terms());
        assertEquals(2, survivor.raft().cluster().leftOutMember());
    }

    @Test
    void aSurvivorWhoseLogHasItsRemovalGoesOn() {
        final TestMember survivor = cluster.member(1);
        survivor.raft().change(MembershipChange.of(survivor.raft().configuration(),
                survivor.raft().configurationIndex()).remove(1));
        cluster.runUntil("the removal", () -> survivor.raft().membership().excludesSelf());

        assertEquals("forced 1:voter", force(survivor, Set.of(1)).toString());
        survivor.restart();
        cluster.runUntil("leader", () -> survivor.raft().role() == Role.LEADER);
    }

    /** Closing the storage between the two steps is what makes the term durable. */
    @Test
    void aCrashBetweenTheStepsChangesNothing() {
        final TestMember survivor = cluster.member(2);
        final long last = survivor.raft().lastIndex();
        LastResort.prepare(TestMember.config(2, 5, 1, 0), survivor.disk(), Set.of(1, 2));
        survivor.restart();
        cluster.run(10 * TestMember.TIMEOUT_MAX);
        assertEquals(1, cluster.leaders().size());
        assertEquals("1:voter 2:voter 3:voter 4:voter 5:voter",
                survivor.raft().configuration().toString());
        assertTrue(survivor.raft().commitIndex() >= last);
    }

    @Test
    void aMemberRefusesItsOwnForcedEntryWithTheTermFromBefore() {
        final TestMember survivor = cluster.member(2);
        final long term = survivor.raft().term();
        force(survivor, Set.of(2));
        survivor.votes.in(term, 0);

        final IllegalStateException refusal =
                assertThrows(IllegalStateException.class, survivor::open);

        assertTrue(refusal.getMessage().contains("mixes files"), refusal.getMessage());
    }

    /** A follower stores entries and terms independently, so a power failure can part them. */
    @Test
    void aFollowerStartsWithTheForcedEntryOfAnotherMemberButWithoutItsTerm() {
        final TestMember leader = cluster.member(1);
        final TestMember follower = cluster.member(2);
        final DirectBuffer forced = force(leader, Set.of(1, 2)).encode();
        leader.open();
        final long forcedTerm = leader.raft().status().lastTerm();
        follower.disk().log().append(forcedTerm, EntryType.CONFIGURATION, forced, 0,
                forced.capacity());
        follower.disk().log().endBatch();

        follower.open();

        assertEquals(forcedTerm, follower.raft().status().lastTerm());
        assertEquals("forced 1:voter 2:voter", follower.raft().configuration().toString());
        assertTrue(follower.raft().term() < forcedTerm);
    }

    @Test
    void forceRequiresPrepare() {
        assertThrows(IllegalStateException.class, () -> LastResort.force(
                TestMember.config(1, 5, 1, 0), cluster.member(1).disk(), Set.of(1, 2)));
    }

    /** Survivors get a priority above 0, as no other member is left to lead. */
    @ParameterizedTest
    @CsvSource({"2, 2:voter", "2 3, 2:voter 3:voter"})
    void survivorsOfPriorityZeroLead(final String survivors, final String voters) {
        final Configuration members = Configuration.of(IntStream.rangeClosed(1, 5).mapToObj(id ->
                new Configuration.Member(id, 0, MemberRole.VOTER, MemberRole.VOTER,
                id == 2 || id == 3 ? 0 : 1, "")).toList());
        final RaftConfig[] configs = IntStream.rangeClosed(0, 5).mapToObj(id -> RaftConfig.of(
                TestMember.CLUSTER, Math.max(1, id), members, TestMember.HEARTBEAT,
                TestMember.TIMEOUT_MIN,
                TestMember.TIMEOUT_MAX, id).withLimits(4, 1 << 20, 16)).toArray(RaftConfig[]::new);
        final TestCluster all = TestCluster.of(IntStream.rangeClosed(1, 5).mapToObj(id ->
                new TestMember(id, configs[id])).toArray(TestMember[]::new)).elect(1)
                .run(5 * TestMember.HEARTBEAT);
        List.of(1, 4, 5).forEach(all::isolate);
        final Set<Integer> left = Stream.of(survivors.split(" ")).map(Integer::valueOf)
                .collect(Collectors.toSet());
        final TestMember survivor = all.member(2);

        LastResort.prepare(configs[2], survivor.disk(), left);
        final Configuration forced = LastResort.force(configs[2], survivor.disk(), left);
        survivor.restart();
        all.run(3 * TestMember.TIMEOUT_MAX);

        assertEquals("forced " + voters, forced.toString());
        assertTrue(all.leaders().contains(2), "" + all.leaders());
        assertTrue(survivor.propose() > 0);
    }

    @Test
    void aSurvivorMustBeAMember() {
        assertThrows(IllegalArgumentException.class,
                () -> force(cluster.member(1), Set.of(1, 9)));
        assertThrows(IllegalArgumentException.class, () -> force(cluster.member(1), Set.of(2)));
    }
}
