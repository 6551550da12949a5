package io.quorate.server.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Health;
import io.quorate.node.MemberStatus;
import io.quorate.node.MemberStatus.Loading;
import io.quorate.node.UpgradeState;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.MemberShardStatuses;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How {@code status} judges what the members have said. */
class ClusterStatusTest {
    private static final long MIB = 1 << 20;

    private static MemberShardStatuses member(final int id, final int leader,
            final Loading loading) {
        return member(id, leader, MemberRole.VOTER, loading);
    }

    private static MemberShardStatuses member(final int id, final int leader,
            final MemberRole role, final Loading loading) {
        return new MemberShardStatuses(new Peer(id, "host:" + id),
                List.of(status(id, leader, role, loading, 8)), null, Map.of());
    }

    private static MemberStatus status(final int id, final int leader, final MemberRole role,
            final Loading loading, final int format) {
        return new MemberStatus(id, id == leader ? Role.LEADER : Role.FOLLOWER, role, leader,
                Health.HEALTHY, leader == 0 ? ClusterHealth.RED : ClusterHealth.YELLOW, 1,
                new MemberStatus.Positions(1, 1, 1, 1, 1, 0, 1), UpgradeState.UPGRADED,
                MemberStatus.StateSize.UNKNOWN, loading, "1.2.3",
                new MemberStatus.Formats(8, format), 1, 1);
    }

    /** Returns the notes for a single member whose shards use these formats. */
    private static String notesOnFormats(final int... formats) {
        final List<MemberStatus> shards = IntStream.of(formats)
                .mapToObj(format -> status(1, 1, MemberRole.VOTER, Loading.NONE, format)).toList();
        return notesOn(formats.length,
                new MemberShardStatuses(new Peer(1, "host:1"), shards, null, Map.of()));
    }

    private static String notesOn(final int shards, final MemberShardStatuses... answers) {
        final StringWriter err = new StringWriter();
        new ClusterStatus(shards, List.of(answers)).print(new CommandOutput(
                new PrintWriter(new StringWriter()), new PrintWriter(err), false));
        return err.toString().strip();
    }

    private static MemberShardStatuses down(final int id) {
        return new MemberShardStatuses(new Peer(id, "host:" + id), List.of(), null, Map.of());
    }

    private static CommandFailedException thrownBy(final MemberShardStatuses... answers) {
        return assertThrows(CommandFailedException.class,
                new ClusterStatus(1, List.of(answers))::requireLeadersAndMembers);
    }

    private static CommandFailureCode failureOf(final MemberShardStatuses... answers) {
        return thrownBy(answers).failure();
    }

    @Test
    void membersThatAllAnswerAndKnowNoLeaderAreAFailure() {
        final CommandFailureCode failure = failureOf(member(1, 0, Loading.NONE),
                member(2, 0, Loading.NONE));

        assertEquals(5, failure.exitCode());
    }

    @Test
    void aMemberThatIsDownCountsOnlyWhileThereIsALeader() {
        assertEquals(CommandFailureCode.MEMBER_DOWN,
                failureOf(member(1, 1, Loading.NONE), down(2)));
        assertEquals(CommandFailureCode.NO_LEADER, failureOf(member(1, 0, Loading.NONE), down(2)));
    }

    @Test
    void theAdviceFitsOneSilentMemberOrSeveral() {
        final MemberShardStatuses leader = member(1, 1, Loading.NONE);

        assertEquals("no answer from member 2; check that it is running, or use a longer --timeout"
                + "; if a member has left the cluster, delete its line from the file instead",
                thrownBy(leader, down(2)).getMessage());
        assertEquals("no answer from member 2, member 3; check that they are running, or use a"
                + " longer --timeout; if a member has left the cluster, delete its line from the"
                + " file instead", thrownBy(leader, down(2), down(3)).getMessage());
    }

    @Test
    void aLearnerIsNamedWithTheCommandThatGivesItAVote() {
        assertEquals("member 2 is a learner and has no vote yet; unless \"members add\" is still"
                + " running, run it again, with the address that \"members\" shows",
                notesOn(1, member(1, 1, Loading.NONE),
                        member(2, 1, MemberRole.LEARNER, Loading.NONE)));
    }

    @Test
    void theWayBackToTheOldBuildIsOfferedOnlyWhileNoShardIsUpgraded() {
        assertEquals("the cluster is not upgraded, so members can still go back to the old build,"
                + " unless an earlier \"upgrade\" was interrupted; to finish the upgrade, run"
                + " \"quorate client FILE upgrade\"", notesOnFormats(7, 7));
        assertEquals("the cluster is partly upgraded, so no member can go back to the old build;"
                + " to finish the upgrade, run \"quorate client FILE upgrade\"",
                notesOnFormats(8, 7));
        assertEquals("", notesOnFormats(8, 8));
    }

    @Test
    void theProgressOfSnapshotsIsToldInWordsAndInJson() {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final CommandOutput json = new CommandOutput(new PrintWriter(out), new PrintWriter(err),
                true);

        new ClusterStatus(1, List.of(member(1, 1, Loading.NONE),
                member(2, 1, new Loading(800 * MIB, 344 * MIB, 0)),
                member(3, 1, new Loading(1000, 1000, 70)))).print(json);
        json.endAsDone();

        assertEquals(List.of("member 2 is receiving a snapshot: 43 % of 800 MiB",
                "member 3 is restoring a snapshot: 7 % of 1000 bytes"),
                err.toString().lines().toList());
        assertTrue(out.toString().contains("{\"bytes\":1000,\"received\":1000,\"restored\":70}"));
    }
}
