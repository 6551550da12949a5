package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.RequestVote;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One test for each rule of the Raft paper, named after its section. */
class RaftPaperTest {
    // ---- 5.1 terms -----------------------------------------------------------------------------

    /** 01-03: follower, candidate and leader alike. */
    @ParameterizedTest
    @EnumSource(Role.class)
    void s5_1_aMemberThatSeesAHigherTermAdoptsItAndFollows(final Role role) {
        final TestMember member = inRole(role);
        member.onAppendEntries(2, member.raft().term() + 1, 0, 0, 0);
        assertEquals(Role.FOLLOWER, member.raft().role());
        assertEquals(2, member.raft().leaderId());
        assertEquals(member.raft().term(), member.votes.term());
    }

    /** 04. */
    @Test
    void s5_1_messagesOfAnOlderTermHaveNoEffectButAreAnswered() {
        final TestMember member = new TestMember(1, 3, 5, 5);
        assertEquals(List.of("to 2 reply term=5 match=0"),
                member.onAppendEntries(2, 4, 2, 5, 2, 4));
        assertEquals(2, member.raft().lastIndex());
        assertEquals(0, member.raft().commitIndex());
        assertEquals(List.of("to 3 vote refused term=5"), member.onRequestVote(3, 4, 9, 9));
    }

    // ---- 5.2 elections -------------------------------------------------------------------------

    /** 05. */
    @Test
    void s5_2_aServerStartsAsFollower() {
        assertEquals(Role.FOLLOWER, new TestMember(1, 3).raft().role());
    }

    /** 06. */
    @Test
    void s5_2_aLeaderSendsHeartbeatsWithoutEntriesToAllPeers() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        leader.onAppendReply(2, 1, 1).onAppendReply(3, 1, 1).sent();
        assertEquals(List.of("to 2 append term=1 prev=1/1 entries=[] commit=1",
                "to 3 append term=1 prev=1/1 entries=[] commit=1"), leader.cycle(HEARTBEAT).sent()
                        .stream().filter(words -> words.contains("entries=[] ")).toList());
    }

    /** 07: after a pre-vote (thesis §9.6), which does not raise the term. */
    @Test
    void s5_2_aFollowerWithoutALeaderRaisesItsTermVotesForItselfAndAsksForVotes() {
        final TestMember member = new TestMember(1, 3);
        final List<Outbox.SentMessage> sounding = member.timeOut().outbox.take();
        assertEquals("[to 2 pre-vote? term=1 last=0/0, to 3 pre-vote? term=1 last=0/0]",
                sounding.toString());
        assertEquals(0, member.raft().term());
        member.onVoteReply(2, 0, true, sounding.get(0).read(new RequestVote()))
                .onVoteReply(3, 0, false, sounding.get(1).read(new RequestVote())).cycle();
        assertEquals(List.of("to 2 vote? term=1 last=0/0", "to 3 vote? term=1 last=0/0"),
                member.sent());
        assertEquals(Role.CANDIDATE, member.raft().role());
        assertEquals(1, member.votes.term());
        assertEquals(1, member.votes.votedFor());
    }

    /** 08. */
    @Test
    void s5_2_aCandidateWithoutAMajorityInTimeStartsAnElectionInANewTerm() {
        final TestMember member = inRole(Role.CANDIDATE);
        final long term = member.raft().term();
        winPreVote(member.timeOut());
        assertEquals(Role.CANDIDATE, member.raft().role());
        assertEquals(term + 1, member.raft().term());
    }

    /** 09: every tally of up to seven voters. */
    @ParameterizedTest
    @CsvSource({"1,0,0,LEADER", "3,1,0,LEADER", "3,0,1,CANDIDATE", "3,0,2,FOLLOWER",
        "3,0,0,CANDIDATE", "5,2,0,LEADER", "5,2,2,LEADER", "5,1,2,CANDIDATE", "5,1,3,FOLLOWER",
        "4,2,0,LEADER", "4,1,0,CANDIDATE", "4,1,2,FOLLOWER", "7,3,3,LEADER", "7,2,3,CANDIDATE",
        "7,2,4,FOLLOWER"})
    void s5_2_aMajorityOfVotesInOneTermElects(final int n, final int granted, final int refused,
            final Role expected) {
        final TestMember member = new TestMember(1, n, 1);   // with no log it needs all answers
        if (n == 1) {
            member.timeOut().cycle();
        } else {
            winPreVote(member.timeOut());
            final RequestVote asked = lastAsked(member);
            for (int voter = 2; voter < 2 + granted + refused; voter++) {
                member.onVoteReply(voter, 2, voter < 2 + granted, asked);
            }
            member.cycle();
        }
        assertEquals(expected, member.raft().role());
    }

    /** 10. */
    @Test
    void s5_2_aServerVotesOncePerTermFirstComeFirstServedAlsoAfterARestart() {
        final TestMember member = new TestMember(1, 3);
        assertEquals(List.of("to 2 vote granted term=3"), member.onRequestVote(2, 3, 0, 0));
        assertEquals(List.of("to 3 vote refused term=3"), member.onRequestVote(3, 3, 9, 9));
        assertEquals(List.of("to 2 vote granted term=3"), member.onRequestVote(2, 3, 0, 0));
        member.restart();
        assertEquals(List.of("to 3 vote refused term=3"), member.onRequestVote(3, 3, 9, 9));
        assertEquals(List.of("to 2 vote granted term=3"), member.onRequestVote(2, 3, 0, 0));
    }

    /** 11. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void s5_2_aCandidateFollowsALeaderOfItsTermOrALaterOne(final long later) {
        final TestMember member = inRole(Role.CANDIDATE);
        member.onAppendEntries(3, member.raft().term() + later, 0, 0, 0);
        assertEquals(Role.FOLLOWER, member.raft().role());
        assertEquals(3, member.raft().leaderId());
    }

    /** 12, 13. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void s5_2_electionTimeoutsAreDrawnFromTheWholeRange(final boolean isCandidate) {
        final List<Long> drawn = new ArrayList<>();
        for (int seed = 0; seed < 2000; seed++) {
            final TestMember member = new TestMember(1, TestMember.config(1, 3, seed, 0));
            if (isCandidate) {
                winPreVote(member.timeOut());
            }
            drawn.add(timeToNextElection(member));
        }
        final long step = TIMEOUT_MIN / 10;
        for (long from = TIMEOUT_MIN; from < TIMEOUT_MAX; from += step) {
            final long low = from;
            final long hits = drawn.stream().filter(d -> d >= low && d < low + step).count();
            assertTrue(hits > 120 && hits < 280, "of 2000 draws " + hits + " fell at " + low);
        }
    }

    private static long timeToNextElection(final TestMember member) {
        return member.raft().election.timer.deadlineNs() - member.nowNs();
    }

    /** 14, 15: in few of a thousand elections two members start within a millisecond. */
    @Test
    void s5_2_splitVotesAreRareAsTimeoutsDiffer() {
        int conflicts = 0;
        for (int seed = 0; seed < 1000; seed++) {
            final long[] deadlines = new long[4];
            for (int id = 0; id < deadlines.length; id++) {
                deadlines[id] = new TestMember(1, TestMember.config(1, 5, seed * 31L + id, 0))
                        .raft().election.timer.deadlineNs();
            }
            final long[] sorted = LongStream.of(deadlines).sorted().toArray();
            conflicts += sorted[1] - sorted[0] < TestMember.MS ? 1 : 0;
        }
        assertTrue(conflicts < 80, conflicts + " of 1000");   // theory: 1 - (1 - 1/100)^4 = 4 %
    }

    // ---- 5.3 replication -----------------------------------------------------------------------

    /** 16. */
    @Test
    void s5_3_aLeaderAppendsACommandAndSendsItWithThePreviousIndexAndTerm() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        leader.onAppendReply(2, 1, 1).onAppendReply(3, 1, 1).sent();
        assertEquals(2, leader.propose());
        assertEquals(List.of("to 2 append term=1 prev=1/1 entries=[1] commit=1",
                "to 3 append term=1 prev=1/1 entries=[1] commit=1"), leader.cycle().sent());
    }

    /** 17. */
    @Test
    void s5_3_anEntryCommitsOnceAMajorityHasItAndFollowersAreTold() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        leader.onAppendReply(2, 1, 1);
        leader.propose();
        leader.cycle();
        assertEquals(1, leader.raft().commitIndex());
        leader.onAppendReply(2, 1, 2).sent();
        assertEquals(2, leader.raft().commitIndex());
        assertTrue(leader.cycle(HEARTBEAT).sent()
                .contains("to 2 append term=1 prev=2/1 entries=[] commit=2"));
    }

    /** 18: every subset of acknowledgements for up to seven voters. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void s5_3_exactlyAMajorityOfAcknowledgementsCommits(final int n) {
        for (int acks = 0; acks < 1 << n - 1; acks++) {
            final TestMember leader = new TestMember(1, n).becomeLeader();
            for (int peer = 2; peer <= n; peer++) {
                if ((acks >> peer - 2 & 1) == 1) {
                    leader.onAppendReply(peer, 1, 1);
                }
            }
            final boolean isMajority = Integer.bitCount(acks) + 1 > n / 2;
            assertEquals(isMajority, leader.cycle().raft().commitIndex() > 0,
                    "n=" + n + " acks=" + Integer.toBinaryString(acks));
        }
    }

    /** 19. */
    @Test
    void s5_3_entriesOfEarlierTermsCommitWithTheFirstOfTheLeadersOwn() {
        final TestMember leader = new TestMember(1, 3, 1, 1, 2).becomeLeader();
        leader.onAppendReply(2, 3, 3);
        assertEquals(0, leader.raft().commitIndex());
        leader.onAppendReply(2, 3, 4);
        assertEquals(4, leader.raft().commitIndex());
    }

    /** 20. */
    @Test
    void s5_3_aFollowerCommitsOnlyEntriesThatAgreeWithItsLeaders() {
        final TestMember follower = new TestMember(1, 3);
        follower.onAppendEntries(2, 1, 0, 0, 0, 1, 1, 1);
        assertEquals(0, follower.raft().commitIndex());
        follower.onAppendEntries(2, 1, 3, 1, 2);
        assertEquals(2, follower.raft().commitIndex());
        follower.onAppendEntries(2, 1, 3, 1, 9);
        assertEquals(3, follower.raft().commitIndex());
    }

    /** 21. */
    @ParameterizedTest
    @CsvSource({"0,0,to 2 reply term=3 match=0", "1,1,to 2 reply term=3 match=1",
        "2,2,to 2 reply term=3 match=2", "1,2,to 2 reply term=3 rejected=1 hint=1/1",
        "2,1,to 2 reply term=3 rejected=2 hint=1/1", "3,3,to 2 reply term=3 rejected=3 hint=2/2",
        "9,2,to 2 reply term=3 rejected=9 hint=2/2"})
    void s5_3_aFollowerRefusesEntriesThatDoNotAttachToItsLog(final long prevIndex,
            final long prevTerm, final String answer) {
        final TestMember follower = new TestMember(1, 3, 1, 2);
        assertEquals(List.of(answer), follower.onAppendEntries(2, 3, prevIndex, prevTerm, 0));
        assertEquals(List.of(1L, 2L), follower.log.terms());
    }

    /** 22. */
    @ParameterizedTest
    @CsvSource({"2,2,3,'1 2 3'", "1,1,3 4,'1 3 4'", "0,0,1,'1 2'", "0,0,3,'3'", "1,1,2,'1 2'",
        "2,2,,'1 2'", "1,1,2 2,'1 2 2'"})
    void s5_3_aFollowerDeletesAConflictingSuffixAndNeverAMatchingOne(final long prevIndex,
            final long prevTerm, final String entries, final String logAfter) {
        final TestMember follower = new TestMember(1, 3, 1, 2);
        follower.onAppendEntries(2, 4, prevIndex, prevTerm, 0, numbers(entries));
        assertEquals(logAfter, String.join(" ",
                follower.log.terms().stream().map(String::valueOf).toList()));
    }

    /** 23: figure 7. */
    @ParameterizedTest
    @ValueSource(strings = {"1 1 1 4 4 5 5 6 6", "1 1 1 4", "1 1 1 4 4 5 5 6 6 6 6",
        "1 1 1 4 4 5 5 6 6 6 7 7", "1 1 1 4 4 4 4", "1 1 1 2 2 2 3 3 3 3 3"})
    void s5_3_aLeaderBringsEveryLogOfFigure7IntoAgreement(final String terms) {
        final TestMember leader = new TestMember(1, 3, numbers("1 1 1 4 4 5 5 6 6 6"));
        leader.votes.in(7, 0);
        leader.open();
        final TestMember other = new TestMember(2, 3, numbers(terms));
        final TestCluster cluster = TestCluster.of(leader, other, new TestMember(3, 3));
        cluster.elect(1).run(3 * HEARTBEAT);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(leader.log.terms(), other.log.terms());
        assertEquals(leader.raft().lastIndex(), other.raft().commitIndex());
    }

    // ---- 5.4 safety ----------------------------------------------------------------------------

    /** 24. */
    @Test
    void s5_4_1_aVoteRequestContainsTheCandidatesLastEntry() {
        final TestMember member = new TestMember(1, 3, 1, 1, 4);
        winPreVote(member.timeOut());
        assertTrue(member.sent().contains("to 2 vote? term=5 last=3/4"));
    }

    /** 25. */
    @ParameterizedTest
    @CsvSource({"1,1,1,granted", "1,1,2,granted", "1 1,1,1,refused", "1,1,2,granted",
        "1,2,1,granted", "2,1,1,refused", "2,2,1,refused", "1 1,1,2,granted", "1 2,1,2,refused"})
    void s5_4_1_aVoterRefusesALogThatIsLessUpToDate(final String own, final long lastIndex,
            final long lastTerm, final String verdict) {
        final TestMember voter = new TestMember(1, 3, numbers(own));
        assertEquals(List.of("to 2 vote " + verdict + " term=3"),
                voter.onRequestVote(2, 3, lastIndex, lastTerm));
    }

    /** 26: figure 8. */
    @ParameterizedTest
    @CsvSource({"1,0", "2,0", "3,3"})
    void s5_4_2_aLeaderCommitsOnlyEntriesOfItsOwnTermByCounting(final long match,
            final long commit) {
        final TestMember leader = new TestMember(1, 3, 1, 2).becomeLeader();
        assertEquals(3, leader.raft().term());
        assertEquals(3, leader.raft().lastIndex());
        leader.onAppendReply(2, 3, match).onAppendReply(3, 3, match);
        assertEquals(commit, leader.raft().commitIndex());
    }

    // ---- setting up members --------------------------------------------------------------------

    private static TestMember inRole(final Role role) {
        final TestMember member = new TestMember(1, 3, 1);
        switch (role) {
            case FOLLOWER -> member.onAppendEntries(3, 2, 1, 1, 0);
            case PRE_CANDIDATE -> member.timeOut();
            case CANDIDATE -> winPreVote(member.timeOut());
            case LEADER -> member.becomeLeader();
        }
        assertEquals(role, member.raft().role());
        member.sent();
        return member;
    }

    private static void winPreVote(final TestMember member) {
        final RequestVote asked = lastAsked(member);
        for (final int voter : new int[] {2, 3, 4, 5, 6, 7}) {
            member.onVoteReply(voter, member.raft().term(), true, asked);
        }
        member.cycle();
    }

    private static RequestVote lastAsked(final TestMember member) {
        final List<Outbox.SentMessage> letters = member.outbox.take();
        return letters.getLast().read(new RequestVote());
    }

    private static long[] numbers(final String words) {
        return words == null || words.isBlank() ? new long[0]
                : LongStream.of(List.of(words.trim().split(" ")).stream()
                        .mapToLong(Long::parseLong).toArray()).toArray();
    }
}
