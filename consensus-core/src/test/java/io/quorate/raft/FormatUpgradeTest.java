package io.quorate.raft;

import static io.quorate.raft.TestMember.HEARTBEAT;
import static io.quorate.raft.TestMember.MS;
import static io.quorate.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.raft.FormatUpgradeAttempt.State;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Where new formats begin, and that no old build gets past that entry. */
class FormatUpgradeTest {
    private final TestCluster cluster = TestCluster.of(3);
    private final TestMember leader = cluster.member(1);
    private final TestMember second = cluster.member(2);
    private final TestMember third = cluster.member(3);

    /** Founds the cluster with old builds, then restarts those members with the new one. */
    private void foundOldAndRestart(final TestMember... renewed) {
        cluster.members.forEach(member -> member.restartAs(true));
        cluster.elect(1).run(5 * HEARTBEAT);
        List.of(renewed).forEach(member -> member.restartAs(false));
        cluster.members.forEach(TestMember::restart);
        cluster.elect(1).run(5 * HEARTBEAT);
        assertEquals(List.of(1), cluster.leaders());
    }

    private FormatUpgradeAttempt attempt(final TestMember asked, final State expected) {
        final FormatUpgradeAttempt attempt = new FormatUpgradeAttempt(asked.raft());
        cluster.runUntil("end of the attempt", () -> attempt.poll() != State.UNDER_WAY);
        assertEquals(expected, attempt.poll(), attempt.refusal());
        return attempt;
    }

    /** Runs an attempt until the leader has appended the entry, and sends nothing of it. */
    private long appendUpgrade() {
        final FormatUpgradeAttempt attempt = new FormatUpgradeAttempt(leader.raft());
        cluster.runUntil("upgrade in the log", () ->
                attempt.poll() == State.UNDER_WAY && leader.raft().upgrade().isInLog());
        return leader.raft().lastIndex();
    }

    private void assertUpgradedAt(final long index, final TestMember member) {
        assertFalse(member.raft().upgrade().isInEffectAt(index - 1), "before entry " + index);
        assertTrue(member.raft().upgrade().isInEffectAt(index), "at entry " + index);
        assertTrue(member.votes.isMarkedUpgraded());
    }

    private void assertNothingIsUpgraded() {
        for (final TestMember member : cluster.members) {
            assertFalse(member.raft().upgrade().isInLog());
            assertFalse(member.votes.isMarkedUpgraded(), "member " + member.id + " may go back");
        }
    }

    @Test
    void aNewClusterIsUpgradedFromItsFirstEntry() {
        cluster.elect(1).run(HEARTBEAT);
        cluster.members.forEach(member -> assertUpgradedAt(1, member));
        attempt(second, State.DONE);
    }

    @Test
    void aClusterThatAnOldBuildHelpsToFoundIsNotUpgraded() {
        third.restartAs(true);
        cluster.elect(1).run(5 * HEARTBEAT);
        assertEquals(leader.raft().lastIndex(), third.raft().commitIndex());
        assertNothingIsUpgraded();
    }

    @Test
    void newBuildsUpgradeOnlyWhenAskedAndAtOneEntryThatRestartsKeep() {
        foundOldAndRestart(leader, second, third);
        assertNothingIsUpgraded();
        attempt(second, State.NOT_LEADER);

        final long index = leader.raft().lastIndex() + 1;
        attempt(leader, State.DONE);
        attempt(leader, State.DONE);
        cluster.run(HEARTBEAT);

        assertEquals(index, leader.raft().lastIndex());
        cluster.members.forEach(member -> assertUpgradedAt(index, member));
        cluster.members.forEach(TestMember::restart);
        cluster.members.forEach(member -> assertUpgradedAt(index, member));
    }

    @Test
    void anOldBuildIsNamedAndNothingChanges() {
        foundOldAndRestart(leader, second);
        assertEquals("the cluster was not upgraded: member 3 runs an old build; start every member"
                + " with the new build, or remove it, and ask again",
                attempt(leader, State.REFUSED).refusal());
        assertNothingIsUpgraded();
    }

    @Test
    void aMemberThatIsDownIsNamedWhateverItSaidBefore() {
        foundOldAndRestart(leader, second, third);
        cluster.isolate(2);
        final String refusal = attempt(leader, State.REFUSED).refusal();
        assertTrue(refusal.contains("member 2 did not answer"), refusal);
        assertNothingIsUpgraded();
    }

    @Test
    void aFollowerNamesALeaderThatWouldIgnoreTheRequest() {
        foundOldAndRestart(second, third);
        final String refusal = attempt(second, State.REFUSED).refusal();
        assertTrue(refusal.contains("member 1 runs an old build"), refusal);
    }

    @Test
    void nothingNewIsStoredBeforeTheMarkIsDurable() {
        foundOldAndRestart(leader, second, third);
        final long before = leader.raft().lastIndex();
        leader.votes.stallDisk(true);
        third.votes.stallDisk(true);
        final FormatUpgradeAttempt attempt = new FormatUpgradeAttempt(leader.raft());
        for (int i = 0; i < 3; i++) {
            cluster.run(HEARTBEAT);
            attempt.poll();
        }
        assertEquals(before, leader.raft().lastIndex());

        leader.votes.stallDisk(false);
        cluster.runUntil("upgrade", () -> attempt.poll() == State.DONE).run(5 * HEARTBEAT);
        assertEquals(before, third.raft().lastIndex());

        third.votes.stallDisk(false);
        cluster.run(5 * HEARTBEAT);
        assertUpgradedAt(before + 1, third);
    }

    @Test
    void aMemberThatGoesBackAtTheLastMomentGetsNothingNewAndCountsForNothing() {
        foundOldAndRestart(leader, second, third);
        final long index = appendUpgrade();
        third.restartAs(true);
        leader.propose();
        cluster.run(2 * TIMEOUT_MAX);

        assertEquals(index + 1, second.raft().commitIndex());
        assertEquals(index - 1, third.raft().lastIndex());
        assertEquals(List.of(3), leader.raft().upgrade().oldBuilds());
        cluster.isolate(2);
        assertEquals(List.of(), cluster.run(5 * TIMEOUT_MAX).leaders());

        third.restartAs(false);
        cluster.runUntil("commit", () -> third.raft().commitIndex() > index);
        assertUpgradedAt(index, third);
        assertEquals(List.of(), leader.raft().upgrade().oldBuilds());
    }

    @Test
    void anUpgradeThatWasNotCommittedGivesWayToAnOldLeader() {
        foundOldAndRestart(leader, second, third);
        final long index = appendUpgrade();
        second.restartAs(true);
        third.restartAs(true);
        cluster.runUntil("commit", () -> leader.raft().commitIndex() >= index);
        assertFalse(leader.raft().upgrade().isInLog());
        assertEquals(Role.FOLLOWER, leader.raft().role());
    }

    @Test
    void aSnapshotTellsWhetherItCoversTheUpgrade() {
        foundOldAndRestart(leader, second, third);
        final long index = appendUpgrade();
        cluster.isolate(3);
        leader.propose();
        cluster.run(5 * MS);

        snapshot(second, index - 1);
        second.restart();
        assertUpgradedAt(index, second);

        snapshot(leader, index + 1);
        leader.restart();
        assertTrue(leader.raft().upgrade().isInEffectAt(index + 1));

        cluster.heal();
        cluster.cut(2, 3);
        cluster.elect(1).runUntil("snapshot", () -> third.raft().commitIndex() > index);
        assertEquals(index + 1, third.snapshots.newest().lastIndex());
        assertTrue(third.raft().upgrade().isInEffectAt(index + 1));
        assertTrue(third.votes.isMarkedUpgraded());
    }

    private static void snapshot(final TestMember member, final long index) {
        final Compaction compaction = member.raft().compaction();
        final long term = compaction.termAt(index);
        final byte[] content = SnapshotBytes.of(TestMember.CLUSTER, index, term,
                compaction.configurationAsOf(index), 100, index);
        final SnapshotWriter writer = member.snapshots.begin(index, term);
        writer.offer(new UnsafeBuffer(content), 0, content.length);
        writer.finish();
        member.log.purgeTo(index);
    }
}
