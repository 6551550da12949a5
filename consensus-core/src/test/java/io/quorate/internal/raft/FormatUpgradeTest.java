package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.raft.FormatUpgradeAttempt.State;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.SnapshotWriter;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where new formats begin, and that no old build gets past that entry. The new build's baseline is
 * the old build's newest version, as it will be for the next version.
 */
@ParameterizedClass(name = "from version {0}")
@ValueSource(ints = {4, 5, 6})
class FormatUpgradeTest {
    private static final int NEW = Message.NEWEST_VERSION;

    @Parameter
    int old;

    private final TestCluster cluster = TestCluster.of(3);
    private final TestMember leader = cluster.member(1);
    private final TestMember second = cluster.member(2);
    private final TestMember third = cluster.member(3);

    /** Founds the cluster with old builds, then restarts those members with the new one. */
    private void foundOldAndRestart(final TestMember... renewed) {
        cluster.members.forEach(member -> member.restartAs(old, old));
        cluster.elect(1).run(5 * HEARTBEAT);
        List.of(renewed).forEach(member -> member.restartAs(old, NEW));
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
                attempt.poll() == State.UNDER_WAY && leader.raft().upgrade().isInLog(NEW));
        return leader.raft().lastIndex();
    }

    private void assertUpgradedAt(final long index, final TestMember member) {
        assertEquals(index == 1 ? Message.VERSION : old,
                member.raft().upgrade().versionAt(index - 1), "before entry " + index);
        assertEquals(NEW, member.raft().upgrade().versionAt(index), "at entry " + index);
        assertEquals(NEW, member.votes.markedVersion());
    }

    private void assertNothingIsUpgraded() {
        for (final TestMember member : cluster.members) {
            assertEquals(old, member.raft().upgrade().versionInLog());
            assertTrue(member.votes.markedVersion() <= old, "member " + member.id + " may go back");
        }
    }

    @Test
    void aNewClusterIsUpgradedFromItsFirstEntry() {
        cluster.elect(1).run(HEARTBEAT);
        cluster.members.forEach(member -> assertUpgradedAt(1, member));
        attempt(second, State.DONE);
    }

    @Test
    void aClusterThatAnOldBuildHelpsToFoundHasThatBuildsVersion() {
        cluster.members.forEach(member -> member.restartAs(old, NEW));
        third.restartAs(old, old);
        cluster.elect(1).run(5 * HEARTBEAT);
        assertEquals(leader.raft().lastIndex(), third.raft().commitIndex());
        assertNothingIsUpgraded();
    }

    @Test
    void aCandidateThatWouldFoundAnotherClusterDoesNotKeepAMemberFromGoingBack() {
        foundOldAndRestart(leader, second, third);
        final TestMember empty = TestMember.withIdentity(3, 3, 1003).timeOut();
        final RequestVote preVote = empty.outbox.take().getLast().read(new RequestVote());
        List.of(1, 2).forEach(voter -> empty.onVoteReply(voter, 0, true, preVote));
        final Outbox.SentMessage vote = empty.cycle().cycle().outbox.take().getLast();
        assertEquals(NEW, vote.read().version());

        second.receive(vote);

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
    void everyMemberSyncsTheUpgradeAndEachConfiguration() {
        foundOldAndRestart(leader, second, third);
        cluster.members.forEach(member -> member.log.synced.clear());
        attempt(leader, State.DONE);
        final long upgrade = leader.raft().lastIndex();
        assertTrue(leader.propose() > 0);
        assertTrue(leader.raft().state.log.append(leader.raft().term(),
                leader.raft().configuration()));
        cluster.run(HEARTBEAT);

        cluster.members.forEach(member ->
                assertEquals(List.of(upgrade, upgrade + 2), member.log.synced));
    }

    @Test
    void anUpgradeThatALossHasTakenIsRepeatedBeforeTheNewHistory() {
        foundOldAndRestart(leader, second, third);
        attempt(leader, State.DONE);
        final long upgrade = leader.raft().lastIndex();
        cluster.run(HEARTBEAT);
        for (final TestMember member : cluster.members) {
            member.log.truncateFrom(upgrade);
            member.votes.acceptLoss();
            member.restart();
        }

        cluster.run(10 * TIMEOUT_MAX);

        for (final TestMember member : cluster.members) {
            assertUpgradedAt(upgrade + 1, member);
            assertEquals(upgrade + 2, member.raft().membership().historyIndex());
        }
    }

    @Test
    void anOldBuildIsNamedAndNothingChanges() {
        foundOldAndRestart(leader, second);
        assertEquals("the cluster was not upgraded: member 3 runs an old build; start each of these"
                + " members with the new build or remove it, and then try again",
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
        third.restartAs(old, old);
        leader.propose();
        cluster.run(2 * TIMEOUT_MAX);

        assertEquals(index + 1, second.raft().commitIndex());
        assertEquals(index - 1, third.raft().lastIndex());
        assertEquals(List.of(3), leader.raft().upgrade().oldBuilds());
        cluster.isolate(2);
        assertEquals(List.of(), cluster.run(5 * TIMEOUT_MAX).leaders());

        third.restartAs(old, NEW);
        cluster.runUntil("commit", () -> third.raft().commitIndex() > index);
        assertUpgradedAt(index, third);
        assertEquals(List.of(), leader.raft().upgrade().oldBuilds());
    }

    @Test
    void anUpgradeThatWasNotCommittedGivesWayToAnOldLeader() {
        foundOldAndRestart(leader, second, third);
        final long index = appendUpgrade();
        second.restartAs(old, old);
        third.restartAs(old, old);
        cluster.runUntil("commit", () -> leader.raft().commitIndex() >= index);
        assertFalse(leader.raft().upgrade().isInLog(NEW));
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
        assertTrue(leader.raft().upgrade().isInEffectAt(NEW, index + 1));

        cluster.heal();
        cluster.cut(2, 3);
        cluster.elect(1).runUntil("snapshot", () -> third.raft().commitIndex() > index);
        assertEquals(index + 1, third.snapshots.newest().lastIndex());
        assertTrue(third.raft().upgrade().isInEffectAt(NEW, index + 1));
        assertEquals(NEW, third.votes.markedVersion());
    }

    @Test
    void entriesBeforeTheUpgradeKeepTheirVersionWhenALaterSnapshotHasPurgedTheFirst() {
        foundOldAndRestart(leader, second, third);
        final long index = appendUpgrade();
        cluster.run(HEARTBEAT);
        snapshot(second, index, index - 2);
        second.restart();
        assertEquals(index - 1, second.log.firstIndex());
        assertUpgradedAt(index, second);
    }

    private static void snapshot(final TestMember member, final long index) {
        snapshot(member, index, index);
    }

    private static void snapshot(final TestMember member, final long index, final long purged) {
        final Compaction compaction = member.raft().compaction();
        final long term = compaction.termAt(index);
        final byte[] content = SnapshotBytes.of(TestMember.CLUSTER, index, term,
                compaction.configurationAsOf(index), 100, index);
        final SnapshotWriter writer = member.snapshots.begin(index, term);
        writer.offer(new UnsafeBuffer(content), 0, content.length);
        writer.finish();
        member.log.purgeTo(purged);
    }
}
