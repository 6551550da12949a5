package io.quorate.internal.raft;

import static io.quorate.internal.frames.UpgradeEntry.BASELINE_VERSION;
import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.wire.Message.NEWEST_VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log below the baseline version, which the last release has run and never upgraded. */
@ParameterizedClass(name = "from version {0}")
@ValueSource(ints = {4, 5, 6})
class FirstEntriesTest {
    private static final long FLOOR_MS = 1_234;

    @Parameter
    int old;

    private final TestCluster cluster = TestCluster.of(3);
    private final TestMember first = cluster.member(1);
    private final TestMember second = cluster.member(2);
    private long oldEnd;

    @BeforeEach
    void foundWithTheOldVersion() {
        cluster.members.forEach(member -> member.restartAs(old, old));
        cluster.elect(1).run(5 * HEARTBEAT);
        cluster.members.forEach(this::restartAsLastRelease);
        oldEnd = first.raft().lastIndex();
    }

    private void restartAsLastRelease(final TestMember member) {
        member.restartAs(old, BASELINE_VERSION);
    }

    private void restartAsToday(final TestMember member) {
        member.restartAs(BASELINE_VERSION, NEWEST_VERSION);
    }

    private void assertAllAreUpgradedAt(final long index) {
        for (final TestMember member : cluster.members) {
            assertEquals(old, member.raft().upgrade().versionAt(index - 1));
            assertEquals(BASELINE_VERSION, member.raft().upgrade().versionAt(index));
            assertEquals(BASELINE_VERSION, member.votes.markedVersion());
            assertTrue(member.raft().commitIndex() >= index);
        }
    }

    @Test
    void theFirstEntryIsTheUpgradeAndTheLastReleaseFollowsAndLeadsAgain() {
        restartAsToday(first);
        cluster.elect(1).run(HEARTBEAT);
        assertAllAreUpgradedAt(oldEnd + 1);
        assertEquals(oldEnd + 1, first.raft().lastIndex());

        cluster.members.forEach(this::restartAsLastRelease);
        cluster.elect(2).run(HEARTBEAT);
        assertAllAreUpgradedAt(oldEnd + 1);
    }

    @Test
    void aFollowerOfTheLastReleaseKeepsTheOldVersion() {
        restartAsToday(second);
        cluster.elect(1).run(5 * HEARTBEAT);

        assertEquals(oldEnd + 1, second.raft().commitIndex());
        assertEquals(old, second.raft().upgrade().versionInLog());
    }

    @Test
    void aMemberThatIsDownDelaysNothingAndGetsTheUpgradeLater() {
        restartAsToday(first);
        cluster.isolate(3);
        cluster.elect(1).run(HEARTBEAT);
        assertEquals(oldEnd + 1, first.raft().commitIndex());

        cluster.heal();
        cluster.run(5 * HEARTBEAT);
        assertAllAreUpgradedAt(oldEnd + 1);
    }

    @Test
    void anUpgradeThatOnlyItsLeaderHadIsReplacedAndThenAppendedAgain() {
        restartAsToday(first);
        first.becomeLeader();
        assertTrue(first.raft().upgrade().isInLog(BASELINE_VERSION));
        first.restart();
        cluster.isolate(1);
        List.of(second, cluster.member(3))
                .forEach(member -> member.onRequestVote(1, first.raft().term(), oldEnd, 1));
        cluster.runUntil("another leader", () -> cluster.leader() != null);
        cluster.heal();
        cluster.run(5 * HEARTBEAT);
        assertFalse(first.raft().upgrade().isInLog(BASELINE_VERSION));

        cluster.members.forEach(this::restartAsToday);
        cluster.elect(1).run(HEARTBEAT);
        assertAllAreUpgradedAt(oldEnd + 2);
    }

    @Test
    void aHistoryBeginsBeforeTheUpgradeAndAgainBehindIt() {
        loseAndRecoverAll();

        assertAllAreUpgradedAt(oldEnd + 2);
        assertTrue(first.raft().membership().asOf(oldEnd + 1).isForced());
        assertEquals(oldEnd + 3, first.raft().membership().historyIndex());
    }

    private void loseAndRecoverAll() {
        cluster.members.forEach(member -> member.votes.acceptLoss());
        cluster.members.forEach(this::restartAsToday);
        cluster.run(10 * TIMEOUT_MAX);
    }

    @ParameterizedTest(name = "after {0} entries")
    @ValueSource(ints = {1, 2})
    void theNextLeaderCompletesAHistoryThatACrashHasCutShort(final int kept) {
        loseAndRecoverAll();
        for (final TestMember member : cluster.members) {
            member.log.truncateFrom(oldEnd + kept + 1);
            member.restart();
        }

        cluster.elect(2).run(HEARTBEAT);

        assertAllAreUpgradedAt(oldEnd + 2);
        assertEquals(oldEnd + 3, first.raft().membership().historyIndex());
    }

    @Test
    void aRestoreBeginsAgainBehindTheUpgradeWithItsFloorAndOnlyOnce() {
        for (final TestMember member : cluster.members) {
            member.raft().state.log.append(member.raft().term(),
                    member.raft().configuration().asNewHistory().withFloorMs(FLOOR_MS));
            member.cycle();
            restartAsToday(member);
        }

        cluster.elect(1).run(HEARTBEAT);
        cluster.members.forEach(TestMember::restart);
        cluster.elect(2).run(HEARTBEAT);

        assertAllAreUpgradedAt(oldEnd + 2);
        assertEquals(oldEnd + 3, first.raft().membership().historyIndex());
        assertEquals(FLOOR_MS, first.raft().membership().asOf(oldEnd + 3).floorMs());
    }
}
