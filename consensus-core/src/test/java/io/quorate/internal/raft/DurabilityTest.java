package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No message is sent whose content a crash could take back. */
class DurabilityTest {
    @Test
    void noMessageIsSentBeforeItsTermIsDurable() {
        final TestMember member = new TestMember(1, 3);
        member.votes.stallDisk(true);
        assertEquals(List.of(), member.onRequestVote(2, 3, 0, 0));
        member.votes.stallDisk(false);
        assertEquals(List.of("to 2 vote granted term=3"), member.cycle().sent());
    }

    /** Found by seeds 93 and 197: a slow voter never answered, as each request began a write. */
    @Test
    void aRepeatedRequestDoesNotWriteTheVoteAgain() {
        final TestMember member = new TestMember(1, 3);
        member.onRequestVote(2, 3, 0, 0);
        final int writes = member.votes.writes;

        assertEquals(List.of("to 2 vote granted term=3"), member.onRequestVote(2, 3, 0, 0));
        assertEquals(writes, member.votes.writes);
    }

    @Test
    void aCandidateWaitsForItsOwnSlowDiskInsteadOfBeginningAnotherTerm() {
        final TestMember sole = new TestMember(1, 1);
        sole.votes.stallDisk(true);
        sole.cycle().cycle().cycle(2 * TestMember.TIMEOUT_MAX).votes.stallDisk(false);

        assertEquals(Role.LEADER, sole.cycle().cycle().raft().role());
        assertEquals(1, sole.raft().term());
    }

    @Test
    void aVoteLostInACrashWasNeverSentAndCanBeGivenAgain() {
        final TestMember member = new TestMember(1, 3);
        member.votes.stallDisk(true);
        member.onRequestVote(2, 3, 0, 0);
        member.restart();
        assertEquals(List.of("to 3 vote granted term=3"), member.onRequestVote(3, 3, 0, 0));
    }

    @Test
    void aFollowerAcknowledgesOnlyDurableEntries() {
        final TestMember follower = new TestMember(1, 3);
        follower.log.stallDisk(true);
        assertEquals(List.of("to 2 reply term=1 match=0"),
                follower.onAppendEntries(2, 1, 0, 0, 0, 1, 1));
        follower.log.stallDisk(false);
        assertEquals(List.of("to 2 reply term=1 match=2"), follower.cycle().sent());
    }

    @Test
    void oneReplyAcknowledgesAllMessagesOfACycle() {
        final TestMember follower = new TestMember(1, 3);
        for (int i = 0; i < 10; i++) {
            follower.receiveAppendEntries(2, 1, i, i == 0 ? 0 : 1, 0, 0, 1);
        }
        assertEquals(List.of("to 2 reply term=1 match=10"), follower.cycle().sent());
    }

    @Test
    void aMessageThatCouldNotBeSentIsSentInTheNextCycle() {
        final TestMember follower = new TestMember(1, 3);
        follower.outbox.block(true);
        assertEquals(List.of(), follower.onAppendEntries(2, 1, 0, 0, 0, 1));
        assertEquals(List.of(), follower.cycle().sent());
        follower.outbox.block(false);
        assertEquals(List.of("to 2 reply term=1 match=1"), follower.cycle().sent());
    }

    @Test
    void theLeadersOwnDiskCountsLikeThoseOfItsFollowers() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        leader.log.stallDisk(true);
        leader.onAppendReply(2, 1, 1);
        leader.propose();
        final long last = leader.raft().lastIndex();
        leader.cycle();
        leader.onAppendReply(2, 1, last);
        assertEquals(1, leader.raft().commitIndex(), "one durable copy of three");
        leader.onAppendReply(3, 1, last);
        assertEquals(last, leader.raft().commitIndex(), "two durable copies, the leader's is not");
    }

    @Test
    void truncatedEntriesNoLongerCountAsDurable() {
        final TestMember follower = new TestMember(1, 3);
        follower.onAppendEntries(2, 1, 0, 0, 0, 1, 1, 1);
        follower.log.stallDisk(true);
        follower.cycle(2 * TIMEOUT_MIN).sent();
        assertEquals(List.of("to 3 reply term=2 match=1"),
                follower.onAppendEntries(3, 2, 1, 1, 0, 2, 2));
        assertEquals(1, follower.raft().durableIndex());
    }

    // ---- the promise ---------------------------------------------------------------------------

    @Test
    void aPromiseOutlastsTheSuspicionOfTheLeader() {
        final TestMember voter = new TestMember(1, 3);
        voter.receiveAppendEntries(2, 1, 0, 0, 0, 10 * TIMEOUT_MIN);
        voter.cycle().cycle(9 * TIMEOUT_MIN).sent();
        assertEquals(Role.FOLLOWER, voter.raft().role(), "it starts no election");
        assertEquals(List.of("to 3 vote refused term=1"), voter.onRequestVote(3, 2, 9, 9));
        voter.cycle(TIMEOUT_MIN).sent();
        assertEquals(List.of("to 3 vote granted term=2"), voter.onRequestVote(3, 2, 9, 9));
    }

    @Test
    void aPromiseIsDurableBeforeItIsAcknowledged() {
        final TestMember voter = new TestMember(1, 3);
        voter.onAppendEntries(2, 1, 0, 0, 0);
        voter.votes.stallDisk(true);
        voter.receiveAppendEntries(2, 1, 0, 0, 0, 10 * TIMEOUT_MIN, 1);
        assertEquals(List.of(), voter.cycle().sent());
        voter.votes.stallDisk(false);
        assertEquals(List.of("to 2 reply term=1 match=1"), voter.cycle().sent());
    }

    @Test
    void aPromiseStartsAgainInFullAfterARestart() {
        final TestMember voter = new TestMember(1, 3);
        voter.receiveAppendEntries(2, 1, 0, 0, 0, 10 * TIMEOUT_MIN);
        voter.cycle(5 * TIMEOUT_MIN);
        voter.restart();
        voter.cycle(9 * TIMEOUT_MIN).sent();
        assertEquals(List.of("to 3 vote refused term=1"), voter.onRequestVote(3, 2, 9, 9));
        voter.cycle(TIMEOUT_MIN).sent();
        assertEquals(List.of("to 3 vote granted term=2"), voter.onRequestVote(3, 2, 9, 9));
    }

    @Test
    void withoutAPromiseAMemberMayVoteRightAfterARestart() {
        final TestMember voter = new TestMember(1, 3);
        voter.onAppendEntries(2, 1, 0, 0, 0);
        voter.restart();
        assertEquals(List.of("to 3 vote granted term=2"), voter.onRequestVote(3, 2, 9, 9));
    }

    @Test
    void aCandidateAsksAgainWhenTheRefusalEnds() {
        final TestMember voter = new TestMember(2, 3);
        voter.receiveAppendEntries(3, 1, 0, 0, 0, 3 * TIMEOUT_MIN);
        voter.cycle().sent();
        final TestMember candidate = new TestMember(1, TestMember.config(1, 3, 5, 0));
        candidate.votes.in(1, 0);
        candidate.open();
        candidate.timeOut();
        candidate.outbox.take().stream().filter(l -> l.to() == 2).forEach(voter::receive);
        voter.cycle().outbox.take().forEach(candidate::receive);
        for (long waited = 0; waited < TIMEOUT_MIN - HEARTBEAT; waited += HEARTBEAT) {
            final List<String> said = candidate.cycle(HEARTBEAT).sent();
            assertEquals(List.of(), said.stream().filter(w -> w.startsWith("to 2 ")).toList());
        }
    }

    // ---- identity ------------------------------------------------------------------------------

    @Test
    void aLeaderWritesTheIdentitiesOfAllStoragesIntoTheLog() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        for (final TestMember member : cluster.members) {
            assertEquals(List.of(1001L, 1002L, 1003L),
                    member.raft().configuration().members().stream()
                            .map(Configuration.Member::identity).toList());
            assertEquals(member.raft().lastIndex(), member.raft().commitIndex());
        }
    }

    @Test
    void aMemberWithAWipedDiskReceivesTheLogButNeitherVotesNorLeads() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        final TestMember leader = cluster.member(1);
        final TestMember wiped = TestMember.withIdentity(3, 3, 666);
        cluster.members.set(2, wiped);
        cluster.isolate(2);
        final long committed = leader.raft().commitIndex();
        leader.propose();
        cluster.run(2 * HEARTBEAT);
        assertEquals(committed, leader.raft().commitIndex(), "its reply does not count");
        cluster.run(5 * TIMEOUT_MIN);
        assertEquals(List.of(), cluster.leaders(),
                "it does not vote either: two of three are missing");
    }

    @Test
    void aMemberKnownByAnotherStorageNeitherVotesNorLeads() {
        final TestMember wiped = TestMember.withIdentity(1, 3, 666);
        final Configuration bound = Configuration.ofVoters(List.of(1, 2, 3))
                .bindIdentities(id -> 1000 + id);
        wiped.log.append(1, EntryType.CONFIGURATION, bound.encode(), 0,
                bound.encode().capacity());
        wiped.open();
        assertTrue(wiped.raft().isDisplaced());
        assertEquals(List.of(), wiped.onRequestVote(2, 3, 9, 9));
        assertEquals(List.of(), wiped.cycle(5 * TIMEOUT_MIN).sent());
    }
}
