package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.MemberProblem;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an accepted loss begins a new history, and what becomes of members that hold the old. */
class NewHistoryTest {
    private final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
    private final TestMember first = cluster.member(1);
    private final TestMember second = cluster.member(2);
    private final TestMember third = cluster.member(3);
    private final long kept = first.raft().lastIndex();

    private void commit(final TestMember leader, final int entries) {
        for (int i = 0; i < entries; i++) {
            assertTrue(leader.propose() > 0);
            cluster.run(TestMember.MS);
        }
        cluster.run(2 * HEARTBEAT);
    }

    /** The member loses what follows that entry, and is recovered. */
    private static void recover(final TestMember member, final long last) {
        if (last < member.log.lastIndex()) {
            member.log.truncateFrom(last + 1);
        }
        member.votes.acceptLoss();
        member.restart();
    }

    private TestMember awaitLeader(final TestMember... among) {
        cluster.runUntil("a leader after the loss", () -> List.of(among).stream().anyMatch(
                member -> member.raft().role() == Role.LEADER && member.raft().term() > 1_000));
        cluster.run(3 * HEARTBEAT);
        return cluster.leader();
    }

    private void assertHistoryAt(final long index, final TestMember... members) {
        for (final TestMember member : members) {
            assertEquals(index, member.raft().membership().historyIndex(), "member " + member.id);
            assertTrue(member.raft().commitIndex() > index);
        }
    }

    @Test
    void oneMemberThatIsRecoveredBesideAHealthyMajorityBeginsNoHistory() {
        commit(first, 3);
        recover(third, kept);
        awaitLeader(first, second, third);
        cluster.run(10 * TIMEOUT_MAX);
        assertHistoryAt(0, first, second, third);
        assertEquals(first.log.terms(), third.log.terms());
    }

    @Test
    void itsVoteDoesNotElectAMemberThatLacksWhatItHelpedToCommit() {
        cluster.isolate(2);
        commit(first, 3);
        recover(third, kept);
        cluster.heal();
        cluster.isolate(1);
        assertEquals(List.of(), cluster.run(4 * TIMEOUT_MAX).leaders());
        assertTrue(third.raft().status().waitAfterLossNs() > 0);

        cluster.heal();
        assertEquals(first, awaitLeader(first, second, third));
        assertEquals(0, third.raft().status().waitAfterLossNs());
        assertHistoryAt(0, first, second, third);
    }

    @Test
    void onceItHasCaughtUpItsVoteCountsAsBefore() {
        recover(third, kept);
        final TestMember leader = awaitLeader(first, second, third);
        cluster.isolate(leader == third ? 1 : leader.id);
        final TestMember other = leader == second ? first : second;
        cluster.runUntil("the next leader",
                () -> cluster.leaders().contains(3) || cluster.leaders().contains(other.id));
        cluster.run(3 * HEARTBEAT);
        assertHistoryAt(0, other, third);
    }

    @Test
    void membersThatAreAllRecoveredBeginOneHistoryFromTheLongestLog() {
        commit(first, 3);
        recover(first, kept);
        recover(second, kept + 1);
        recover(third, kept + 2);
        assertEquals(third, awaitLeader(first, second, third));
        assertHistoryAt(kept + 3, first, second, third);
    }

    @Test
    void aMajorityGoesOnWithoutTheThirdAndThatOneJoinsItsHistory() {
        commit(first, 3);
        cluster.isolate(3);
        List.of(first, second).forEach(member -> recover(member, kept));
        recover(third, kept + 3);
        awaitLeader(first, second);
        cluster.heal();
        cluster.run(2 * TIMEOUT_MAX);
        assertHistoryAt(kept + 1, first, second, third);
        assertEquals(List.of(kept + 1, kept + 3),
                List.of(third.raft().status().droppedFrom(), third.raft().status().droppedTo()));
        assertEquals(first.log.terms(), third.log.terms());
    }

    @ParameterizedTest(name = "{0} entries in the new history, purged there: {1}, here: {2}")
    @CsvSource({"0, false, false", "0, false, true", "20, false, false", "20, false, true",
        "1, true, false", "1, true, true"})
    void aMemberThatHasCommittedWhatTheNewHistoryLacksStopsAndCountsForNothing(final int entries,
            final boolean isPurgedByLeader, final boolean isPurgedByIt) {
        commit(first, 10);
        cluster.isolate(3);
        if (isPurgedByIt) {
            third.snapshot(kept + 10, third.raft().term(), 100, true);
            third.restart();
        }
        List.of(first, second).forEach(member -> recover(member, kept));
        final TestMember leader = awaitLeader(first, second);
        commit(leader, entries);
        if (isPurgedByLeader) {
            leader.snapshot(leader.raft().commitIndex(), leader.raft().term(), 100, true);
        }
        cluster.heal();

        final String message = assertThrows(LostHistoryException.class,
                () -> cluster.run(TIMEOUT_MAX)).getMessage();
        assertTrue(message.startsWith("member 3 has committed entries up to entry " + (kept + 10)),
                message);
        assertTrue(leader.raft().leader.tracker.progress(3).matchIndex() <= kept);
    }

    @Test
    void aReadIndexOfTheNewHistoryReleasesNoReadOfTheOld() {
        commit(first, 10);
        cluster.isolate(3);
        List.of(first, second).forEach(member -> recover(member, kept));
        final TestMember leader = awaitLeader(first, second);
        third.raft().election.followTerm(leader.raft().term(), leader.id);
        third.raft().reads().join(false);
        cluster.heal();

        assertThrows(LostHistoryException.class, () -> cluster.run(TIMEOUT_MAX));
        assertEquals(0, third.raft().reads().confirmed());
    }

    private static void force(final TestMember member, final Set<Integer> survivors) {
        final RaftConfig config = TestMember.config(member.id, 3, 1, 0);
        member.votes.acceptLoss();
        LastResort.prepare(config, member.disk(), survivors);
        LastResort.force(config, member.disk(), survivors);
        member.restart();
    }

    /** Member 2 gets a new disk, and later loses the entries that record that. Member 3 is gone. */
    private TestMember replacedMemberThatHasForgottenIt() {
        change(members -> members.remove(2));
        final TestMember replaced = TestMember.withIdentity(2, 3, 2002);
        cluster.members.set(1, replaced);
        change(members -> members.add(2, MemberRole.VOTER, ""));
        cluster.isolate(3);
        first.restart();
        recover(replaced, kept);
        assertTrue(replaced.raft().isDisplaced());
        return replaced;
    }

    private void change(final UnaryOperator<MembershipChange> difference) {
        assertTrue(first.raft().change(difference.apply(MembershipChange.of(
                first.raft().configuration(), first.raft().membership().index()))) > 0);
        cluster.run(5 * TIMEOUT_MAX);
    }

    @Test
    void aMemberWhoseShortenedLogNamesItsFormerDiskVotesForOneThatKnowsItsNewDisk() {
        final TestMember replaced = replacedMemberThatHasForgottenIt();
        final long last = first.raft().lastIndex();

        awaitLeader(first);

        assertHistoryAt(last + 1, first, replaced);
    }

    @Test
    void aMemberWhoseShortenedLogNamesItsFormerDiskDoesNotReportALostDisk() {
        assertEquals(MemberProblem.NONE,
                replacedMemberThatHasForgottenIt().raft().troubles().of(2));
    }

    @Test
    void aSurvivorWhoseShortenedLogNamesItsFormerDiskFollowsTheMoreCompleteOne() {
        final TestMember replaced = replacedMemberThatHasForgottenIt();
        final long last = first.raft().lastIndex();
        force(first, Set.of(1, 2));
        force(replaced, Set.of(1, 2));

        assertEquals(first, awaitLeader(first, replaced));

        assertTrue(replaced.raft().commitIndex() > last);
    }

    @Test
    void theOnlySurvivorLeadsAlthoughItsLogNamesItsFormerDisk() {
        final TestMember replaced = replacedMemberThatHasForgottenIt();
        cluster.isolate(1);
        force(replaced, Set.of(2));

        awaitLeader(replaced);

        assertEquals(2002, replaced.raft().configuration().member(2).identity());
        assertTrue(replaced.raft().commitIndex() > kept);
    }

    @Test
    void anAcceptedLossGivesNoVoteToADiskThatTheClusterNeverAdmitted() {
        final TestMember wiped = TestMember.withIdentity(2, 3, 2002);
        final DirectBuffer members = first.raft().configuration().encode();
        wiped.log.append(1, EntryType.CONFIGURATION, members, 0, members.capacity());
        wiped.votes.acceptLoss();
        wiped.open();
        cluster.members.set(1, wiped);
        cluster.isolate(3);
        first.restart();

        assertTrue(wiped.raft().isDisplaced());
        assertEquals(List.of(), cluster.run(50 * TIMEOUT_MAX).leaders());
        assertEquals(List.of(2), first.raft().election.tally.ballots().stream()
                .filter(Standing.Ballot::hasOtherStorage).map(Standing.Ballot::id).toList());
    }

    @ParameterizedTest(name = "member 1 is {0} entries ahead")
    @CsvSource({"0", "3"})
    void survivorsThatAreEachMadeTheClusterAgreeOnTheMostCompleteLog(final int ahead) {
        cluster.isolate(2);
        commit(first, ahead);
        cluster.heal();
        cluster.isolate(3);
        force(first, Set.of(1, 2));
        force(second, Set.of(2));
        force(second, Set.of(1, 2));
        force(second, Set.of(1, 2));
        awaitLeader(first, second);
        assertHistoryAt(kept + ahead + 2, first, second);
        assertEquals(first.log.terms(), second.log.terms());
    }

    @ParameterizedTest(name = "member 1 is {0} entries ahead, and names member 3 too: {1}")
    @CsvSource({"0, false", "0, true", "3, false", "3, true"})
    void survivorsThatNameDifferentSurvivorsAgreeOnEachEntry(final int ahead,
            final boolean firstNamesAll) {
        cluster.isolate(2);
        commit(first, ahead);
        cluster.heal();
        cluster.isolate(3);
        force(first, firstNamesAll ? Set.of(1, 2, 3) : Set.of(1, 2));
        force(second, firstNamesAll ? Set.of(1, 2) : Set.of(1, 2, 3));
        awaitLeader(first, second);
        final long forced = kept + ahead + 1;
        assertHistoryAt(forced + 1, first, second);
        assertEquals(first.raft().membership().asOf(forced),
                second.raft().membership().asOf(forced));
    }

    @ParameterizedTest(name = "member 1 names member 3 too: {0}")
    @CsvSource({"false", "true"})
    void aRecoveredLogOfTheSameLengthGivesUpItsUncommittedEntries(final boolean firstNamesAll) {
        cluster.isolate(1);
        assertTrue(first.propose() > 0);
        assertTrue(first.propose() > 0);
        cluster.run(3 * TIMEOUT_MAX);
        commit(cluster.leader(), 1);
        assertEquals(first.log.lastIndex(), second.log.lastIndex());
        final long committedTerm = second.raft().status().lastTerm();
        cluster.heal();
        cluster.isolate(3);
        force(first, firstNamesAll ? Set.of(1, 2, 3) : Set.of(1, 2));
        force(second, firstNamesAll ? Set.of(1, 2) : Set.of(1, 2, 3));

        assertEquals(second, awaitLeader(first, second));
        assertEquals(second.log.terms(), first.log.terms());
        assertEquals(committedTerm, first.raft().compaction().termAt(kept + 2));
    }

    @Test
    void aForcedEntryWithTheLeadersIndexAndTermProvesNoAgreement() {
        cluster.isolate(1);
        assertTrue(first.propose() > 0);
        assertTrue(first.propose() > 0);
        cluster.run(3 * TIMEOUT_MAX);
        commit(cluster.leader(), 1);
        cluster.heal();
        cluster.isolate(3);
        force(second, Set.of(1, 2));
        final RaftLog twin = second.raft().state.log;
        first.votes.store(second.votes.term(), 0, first.votes.promiseNs());
        first.raft().state.log.append(twin.lastTerm(), twin.membership.current());
        first.log.endBatch();
        first.restart();

        assertEquals(second, awaitLeader(first, second));
        assertEquals(second.log.terms(), first.log.terms());
    }

    @Test
    void aQuorumOfSurvivorsThatWereNotRecoveredWaitsForTheOthersToo() {
        cluster.isolate(3);
        cluster.isolate(1);
        cluster.run(3 * TIMEOUT_MAX);
        final RaftConfig config = TestMember.config(2, 3, 1, 0);
        LastResort.prepare(config, second.disk(), Set.of(1, 2, 3));
        LastResort.force(config, second.disk(), Set.of(1, 2, 3));
        second.restart();
        cluster.heal();
        cluster.isolate(3);

        assertEquals(List.of(), cluster.run(3 * TIMEOUT_MAX).leaders());
        assertEquals(second, awaitLeader(first, second));
    }

    @Test
    void theBestLogWinsThoughItsMemberStartsLateAndAnotherStaysAway() {
        final TestCluster five = TestCluster.of(5).elect(1).run(5 * HEARTBEAT);
        final long shared = five.member(1).raft().lastIndex();
        assertTrue(five.member(1).propose() > 0);
        five.run(2 * HEARTBEAT);
        List.of(1, 5).forEach(five::isolate);
        List.of(2, 3, 4).forEach(id -> recover(five.member(id), shared));
        five.run(3 * TIMEOUT_MAX);
        recover(five.member(1), shared + 1);
        five.heal();
        five.isolate(5);

        five.runUntil("a leader", () -> !five.leaders().isEmpty());

        assertEquals(List.of(1), five.leaders());
    }

    @Test
    void timeWithoutAMajorityDoesNotUseUpTheWaitForABetterLog() {
        commit(first, 1);
        cluster.isolate(1);
        recover(second, kept);
        recover(third, kept);
        cluster.run(2 * TIMEOUT_MAX);
        cluster.isolate(3);
        cluster.run(30 * TIMEOUT_MAX);
        recover(first, kept + 1);
        cluster.heal();
        cluster.isolate(1);
        assertEquals(List.of(), cluster.run(4 * TIMEOUT_MAX).leaders());

        cluster.heal();

        assertEquals(first, awaitLeader(first, second, third));
    }

    @Test
    void aPauseOfTheWaitingMemberDoesNotUseUpItsWait() {
        commit(first, 1);
        cluster.isolate(1);
        recover(second, kept + 1);
        recover(third, kept);
        cluster.run(3 * TIMEOUT_MAX);

        second.cycle(30 * TIMEOUT_MAX);

        assertEquals(Role.PRE_CANDIDATE, second.raft().role());
        assertEquals(List.of(), cluster.run(2 * TIMEOUT_MAX).leaders());
    }

    @Test
    void twoRecoveriesFromTheSameLogBeginHistoriesOfDifferentTerms() {
        List.of(1, 2, 3).forEach(cluster::isolate);
        force(first, Set.of(1));
        force(second, Set.of(2));
        cluster.run(3 * TIMEOUT_MAX);
        assertHistoryAt(kept + 2, first, second);
        assertNotEquals(first.raft().compaction().termAt(kept + 2),
                second.raft().compaction().termAt(kept + 2));
    }
}
