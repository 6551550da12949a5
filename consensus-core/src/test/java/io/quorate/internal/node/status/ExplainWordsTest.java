package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.raft.Fitness;
import io.quorate.internal.raft.Standing;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.Health;
import io.quorate.node.LocalCluster;
import io.quorate.node.RaftNode;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sentences for what is hard to set up, and how a question reaches a node's thread. */
class ExplainWordsTest {
    private static final long MS = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        // voter, displaced, durable, promised ms, fitness, delay ms
        "true,  true,  true,  0,  FIT,    5, 'is displaced: its own log names another disk for it,"
                + " so it cannot lead'",
        "false, false, true,  0,  FIT,    5, 'is not a voter, so it does not start an election'",
        "true,  false, false, 0,  FIT,    5, is waiting for its disk to store its term and vote",
        "true,  false, true,  70, FIT,    5, has promised not to vote for 70 ms",
        "true,  false, true,  0,  UNFIT,  5, 'is unhealthy, so others start an election first'",
        "true,  false, true,  0,  NEEDED, 5, starts an election in 5 ms",
        "true,  false, true,  0,  FIT,   -1, is about to start an election"})
    void whyAMemberStartsNoElection(final boolean isVoter, final boolean isDisplaced,
            final boolean isDurable, final long promisedMs, final Fitness fitness,
            final long patienceMs, final String expected) {
        final Standing.Member self = new Standing.Member(isVoter, isDisplaced, isDurable,
                promisedMs * MS, fitness, patienceMs * MS);
        assertEquals("none known for 9000 ms; this member " + expected, finding(
                standing(Role.FOLLOWER, 0, self, List.of(), List.of(), 0), 0).sentence());
    }

    @Test
    void aMemberOfPriorityZeroLetsOthersStartAnElectionFirst() {
        final Configuration members = Configuration.of(Configuration.ofVoters(List.of(1, 2, 3))
                .members().stream().map(member -> new Configuration.Member(member.id(),
                        member.identity(), member.before(), member.after(),
                        member.id() == 1 ? 0 : 1, member.address())).toList());
        assertEquals("none known for 9000 ms; this member has priority 0, so others start"
                + " an election first",
                finding(standing(Role.FOLLOWER, 0, SOUND, List.of(), List.of(), 0,
                        members), 0).sentence());
    }

    @Test
    void anElectionThatWaitsForAllVotersAfterALossSaysSo() {
        final String sentence =
                finding(standing(Role.PRE_CANDIDATE, 0, SOUND, List.of(), List.of(), 0), 1,
                        700 * MS).sentence();

        assertEquals("a majority would elect this member, but after a power failure or"
                + " \"quorate recover\" it may lack acknowledged writes; it waits 700 ms more for"
                + " the other voters, so that the most complete log wins: start them", sentence);
    }

    @ParameterizedTest
    @CsvSource({
        // granted, refusal, ago ms
        "true,  NONE,         1,    grants its vote",
        "false, LOG_BEHIND,   1,    refuses: has a newer log",
        "false, VOTED,        1,    'refuses: has voted for another member, or knows a newer term'",
        "false, PROMISED,     1,    'refuses: has promised not to vote for others, for 40 ms'",
        "false, HEARS_LEADER, 1,    'refuses: still has a leader, for 40 ms'",
        "true,  NONE,         2000, last answer 2000 ms ago: grants its vote",
        "false, HEARS_LEADER, 9001, does not answer",
        "false, ,             1,    does not answer"})
    void whatAVoterAnswers(final boolean isGranted, final VoteRefusal refusal, final long agoMs,
            final String expected) {
        final Standing.Ballot ballot =
                new Standing.Ballot(2, isGranted, refusal, agoMs * MS, 40 * MS, false);
        assertEquals(expected, finding(standing(Role.CANDIDATE, 0, SOUND, List.of(ballot),
                List.of(), 0), 0).details().get(0).sentence());
    }

    @ParameterizedTest
    @CsvSource({"1, its vote does not count", "9001, does not answer"})
    void aVoterOnAnotherDiskIsSilentOnlyIfItsAnswerIsOld(final long agoMs, final String expected) {
        final Standing.Ballot ballot =
                new Standing.Ballot(2, false, VoteRefusal.NONE, agoMs * MS, 0, true);

        final String sentence = finding(standing(Role.CANDIDATE, 0, SOUND, List.of(ballot),
                List.of(), 0), 0).details().get(0).sentence();

        assertTrue(sentence.startsWith(expected), sentence);
    }

    private static final Standing.Member SOUND =
            new Standing.Member(true, false, true, 0, Fitness.FIT, 5 * MS);

    @Test
    void howAPeerIsServed() {
        final List<Standing.Peer> peers = List.of(
                new Standing.Peer(2, true, 3, 9, Standing.Pace.STREAMED, true, 12_000 * MS, 4,
                        false),
                new Standing.Peer(3, true, 0, 0, Standing.Pace.GETS_SNAPSHOT, false, MS, 0, false),
                new Standing.Peer(4, false, 0, 0, Standing.Pace.PROBED, false, MS, 0, false));
        assertEquals(List.of(new Explanation.Detail(1, "leads; its own disk is durable up to 8"),
                new Explanation.Detail(2, "is durable up to 3 of 9 received, 7 behind, its window"
                        + " is full, last message 12 s ago"),
                new Explanation.Detail(3, "has not confirmed any entry to this leader, is"
                        + " receiving a snapshot, no message in this term")),
                finding(standing(Role.LEADER, 1, SOUND, List.of(), peers, 0), 0).details());
    }

    @Test
    void aReadWaitsForTheTermsFirstCommit() {
        assertEquals("2 are waiting until an entry of this term is committed", finding(
                standing(Role.LEADER, 1, SOUND, List.of(), List.of(), 9), 1).sentence());
    }

    private static Explanation.Finding finding(final Standing standing, final int nth) {
        return finding(standing, nth, 0);
    }

    private static Explanation.Finding finding(final Standing standing, final int nth,
            final long afterLossNs) {
        return new MemberReport(standing, ClusterHealth.RED, 9000 * MS, 0, Health.HEALTHY, 0, 7, 0,
                false, 2, null, new TreeMap<>(), 0, false, Map.of(), 0, 0, afterLossNs, List.of(),
                new MemberReport.Damage("", false, "", false, "", false), "", "")
                .explain().findings().get(nth);
    }

    private static Standing standing(final Role role, final int leaderId,
            final Standing.Member self, final List<Standing.Ballot> ballots,
            final List<Standing.Peer> peers, final long readableIndex) {
        return standing(role, leaderId, self, ballots, peers, readableIndex,
                Configuration.ofVoters(List.of(1, 2, 3)));
    }

    private static Standing standing(final Role role, final int leaderId,
            final Standing.Member self, final List<Standing.Ballot> ballots,
            final List<Standing.Peer> peers, final long readableIndex,
            final Configuration members) {
        return new Standing(1, role, 5, leaderId, new Standing.Positions(1, 10, 8, 7), self,
                ballots, peers, new Standing.Rounds(4, 4, readableIndex), members, true,
                ChangeState.NONE);
    }

    @Test
    void anyThreadAsksANodeThatRunsOrHasStopped() {
        try (LocalCluster cluster = LocalCluster.launch(1, id -> (i, c, o, l, r) -> 0)) {
            cluster.call(new byte[1], Duration.ofSeconds(30));
            final RaftNode node = cluster.node(1);
            assertTrue(node.explain().node().startsWith("member 1, leader"), node.explain().node());
            Await.until("a cluster in order", () -> node.clusterHealth() == ClusterHealth.GREEN);
            node.close();
            assertEquals("it was closed normally", node.explain().findings().get(0).sentence());
        }
    }
}
