package io.quorate.server.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Health;
import io.quorate.node.MemberStatus;
import io.quorate.node.UpgradeState;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.MemberShardStatuses;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which survivor {@code status} names, and which one {@code recover --members} refuses. */
class SurvivorChoiceTest {
    private static final long TERM = 9;
    private static final Configuration FIVE = Configuration.ofVoters(List.of(1, 2, 3, 4, 5));

    private static MemberStatus copy(final int id, final int leader, final long lastTerm,
            final long last) {
        return copy(id, leader, lastTerm, lastTerm, last);
    }

    private static MemberStatus copy(final int id, final int leader, final long termBeforeLast,
            final long lastTerm, final long last) {
        return copy(id, leader, termBeforeLast, lastTerm, last, Health.HEALTHY);
    }

    private static MemberStatus copy(final int id, final int leader, final long termBeforeLast,
            final long lastTerm, final long last, final Health health) {
        return new MemberStatus(id, Role.FOLLOWER, MemberRole.VOTER, leader, health,
                ClusterHealth.RED, TERM, new MemberStatus.Positions(1, last, last, 1, 1, 0, 1),
                UpgradeState.UPGRADED, MemberStatus.StateSize.UNKNOWN, MemberStatus.Loading.NONE,
                "1.2.3", new MemberStatus.Formats(6, 6), lastTerm, termBeforeLast);
    }

    private static MemberShardStatuses member(final MemberStatus... shards) {
        return member(FIVE, shards);
    }

    private static MemberShardStatuses member(final Configuration members,
            final MemberStatus... shards) {
        return new MemberShardStatuses(peer(shards[0].id()), List.of(shards), null, Map.of(), null,
                Map.of(0, members, 1, members, 2, members));
    }

    /** Voters 1 to 5, of which member 4 has that storage. */
    private static Configuration withDiskOfFour(final long identity) {
        return Configuration.of(FIVE.members().stream().map(member -> new Configuration.Member(
                member.id(), member.id() == 4 ? identity : 1, MemberRole.VOTER, MemberRole.VOTER, 1,
                "")).toList());
    }

    private static Peer peer(final int id) {
        return new Peer(id, "host:" + id);
    }

    /** The notes of {@code status --json}, followed by its answer. */
    private static String status(final MemberShardStatuses... answers) {
        final StringWriter text = new StringWriter();
        final CommandOutput out =
                new CommandOutput(new PrintWriter(text), new PrintWriter(text), true);
        new ClusterStatus(answers[0].shards().size(), List.of(answers)).print(out);
        out.endAsDone();
        return text.toString();
    }

    private static void assertHas(final String words, final String text) {
        assertTrue(text.contains(words), text);
    }

    /** Why member 1 may not be recovered with those survivors; empty if it may. */
    private static String refusal(final LogEnd own, final MemberStatus other,
            final Integer... named) {
        return new SurvivorChoice(0, false, Survivor.allOf(0, List.of(member(other))))
                .refusal(new Survivor(1, own, TERM, 0, FIVE, true), Set.of(named)).orElse("");
    }

    @Test
    void aShortLogOfANewerTermBeatsALongTailOfAnOlderOne() {
        final String status = status(member(copy(1, 0, 1, 200)), member(copy(4, 0, 2, 9)));

        assertHas("member 4 has the most complete log", status);
        assertHas("\"mostComplete\":4,\"recover\":\"quorate recover FILE --members 1,4 --i-may",
                status);
        assertHas("\"lastTerm\":2", status);
    }

    @Test
    void membersThatHaveStartedOnEmptyDisksAreNoSurvivors() {
        assertHas("quorate recover FILE --members 2 --i-may", status(member(copy(1, 0, 0, 0)),
                member(copy(2, 0, 2, 9)), member(copy(3, 0, 0, 0))));
        assertHas("\"recover\":null", status(member(copy(1, 0, 0, 0))));
    }

    @Test
    void theEntryOfAnEarlierRecoverMakesNoLogMoreComplete() {
        final MemberStatus recovered = copy(1, 0, 2, 2_901, 9);

        assertHas("member 1, entry 8 of term 2; member 4, entry 9 of term 2\nmember 4 has the most",
                status(member(recovered), member(copy(4, 0, 2, 9))));
        assertEquals("", refusal(new LogEnd(2, 8), copy(2, 0, 2, 2_901, 9), 1, 2));
    }

    @Test
    void eachShardWithoutALeaderHasAChoiceOfItsOwn() {
        final String status = status(member(copy(1, 0, 2, 9), copy(1, 2, 2, 5), copy(1, 0, 2, 7)),
                member(copy(2, 0, 2, 9), copy(2, 2, 2, 5), copy(2, 0, 2, 8)));

        assertHas("\"mostComplete\":1,\"recover\":\"quorate recover FILE --members 1,2 --shards 0",
                status);
        assertHas("\"leader\":2,\"mostComplete\":null,\"recover\":null", status);
        assertHas("\"mostComplete\":2,\"recover\":\"quorate recover FILE --members 1,2 --shards 2",
                status);
    }

    @Test
    void recoverRefusesOnlyALogThatIsLessCompleteThanAnothers() {
        assertEquals("", refusal(new LogEnd(2, 9), copy(2, 0, 1, 200), 1, 2));
        assertEquals("", refusal(new LogEnd(2, 9), copy(2, 0, 2, 9), 1, 2));
        assertHas("stop member 2 and run recover there",
                refusal(new LogEnd(1, 200), copy(2, 0, 2, 9), 1, 2));
    }

    @Test
    void recoverRefusesWhileAMemberThatItLeavesOutKnowsALeader() {
        assertHas("member 2 follows member 3", refusal(new LogEnd(2, 9), copy(2, 3, 2, 9), 1));
    }

    @Test
    void noCommandIsPrintedWhileAMajorityAnswers() {
        final String status = status(member(copy(1, 0, 2, 9)), member(copy(2, 0, 2, 9)),
                member(copy(3, 0, 2, 9)));

        assertHas("a majority of the voters answers", status);
        assertFalse(status.contains("--members"), status);
    }

    @Test
    void aDivergedMemberIsNeverTheOneToRecover() {
        final MemberStatus diverged = copy(2, 0, 2, 2, 9, Health.DIVERGED);

        assertHas("--members 1 --i-may", status(member(copy(1, 0, 2, 8)), member(diverged)));
        assertHas("a majority of the voters answers",
                status(member(copy(1, 0, 2, 8)), member(diverged), member(copy(3, 0, 2, 8))));
        assertHas("leave it out of --members", refusal(new LogEnd(2, 8), diverged, 1, 2));
        assertEquals("", refusal(new LogEnd(2, 9), diverged, 1, 2));
        assertHas("only members that have diverged answer", status(member(diverged)));
    }

    @Test
    void theCommandLeavesOutThoseThatRecoverWouldRefuse() {
        assertHas("--members 1 --i-may", status(member(withDiskOfFour(7), copy(1, 0, 2, 9)),
                member(withDiskOfFour(8), copy(4, 0, 2, 5)), member(copy(6, 0, 2, 5))));
    }
}
