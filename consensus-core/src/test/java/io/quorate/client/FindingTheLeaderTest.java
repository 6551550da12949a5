package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A client acts on what it is told and on its connections, and not on its timeout of 1 s. */
class FindingTheLeaderTest extends ScriptedClient {
    private static final String READ = ": kind " + ClientRequest.READ;

    private void announce(final int leader, final long term) {
        script.replies.add(new UnsafeBuffer(ClientReply.allocated()
                .outcome(Outcome.ANSWERED.code(), leader).correlation(LeaderNotice.CORRELATION)
                .index(term).buffer()));
        run();
    }

    private void call(final CallKind kind) {
        client.add(new Call(kind, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) -> outcomes.add(kind + " " + outcome)));
        run();
    }

    @Test
    void aCommandThatWaitsForASilentLeaderGoesToItsSuccessorAtOnce() {
        open(2);
        said();
        announce(3, 5);

        assertEquals(List.of("3: 1/1 of 17"), said());
    }

    @Test
    void aNoticeOfAnOlderTermOrOfThePresentTargetSendsNothingAgain() {
        open(2);
        said();
        announce(2, 5);
        announce(3, 4);

        assertEquals(List.of(), said());
    }

    /** A follower's notice names that follower while the client has no connection to the leader. */
    @Test
    void theLeadersOwnNoticeCorrectsOneThatLedToAFollower() {
        open(2);
        announce(1, 5);
        said();
        announce(3, 5);

        assertEquals(List.of("3: 1/1 of 17"), said());
    }

    @Test
    void aReaderLeavesTheOldLeaderAndStaysWithAFollower() {
        call(CallKind.READ);
        reply(0, Outcome.ANSWERED, 1, 9);
        call(CallKind.READ);
        announce(2, 5);
        reply(2, Outcome.ANSWERED, 3, 9);
        announce(3, 6);
        call(CallKind.READ);

        assertEquals(List.of(1 + READ, 1 + READ, 2 + READ, 2 + READ), said());
    }

    @Test
    void aClientThatOnlyAsksForTheStatusStaysWithItsMember() {
        call(CallKind.STATUS);
        reply(0, Outcome.ANSWERED, 1, 0);
        announce(2, 5);
        call(CallKind.STATUS);

        assertEquals(List.of("1: kind " + ClientRequest.STATUS, "1: kind " + ClientRequest.STATUS),
                said());
    }

    @Test
    void duringAnElectionItWaitsForTheNoticeInsteadOfAskingAgainAndAgain() {
        open(2);
        announce(2, 4);
        reply(2, Outcome.NOT_LEADER, 0, 0);
        said();
        pass(9);
        assertEquals(List.of(), said());
        announce(1, 5);

        assertEquals(List.of("1: 1/1 of 17"), said());
    }

    @Test
    void aTransferIsAnsweredByTheMemberThatWasAsked() {
        call(CallKind.TRANSFER);
        announce(2, 5);
        reply(0, Outcome.ANSWERED, 2, 0);

        assertEquals(List.of("transfer of leadership ANSWERED"), outcomes);
    }

    @Test
    void aFirstMemberThatDoesNotConnectIsLeftForOneThatDoes() {
        script.unconnected.addAll(Set.of(1, 2));
        submit();
        run();
        pass(100);
        assertEquals(List.of(), said());
        pass(1);
        run();

        assertEquals(List.of("3: kind 1"), said());
    }

    @Test
    void afterARefusalAMemberWithoutAConnectionIsPassedOver() {
        script.unconnected.add(2);
        submit();
        run();
        reply(0, Outcome.NOT_LEADER, 0, 0);
        pass(1);

        assertEquals(List.of("1: kind 1", "3: kind 1"), said());
        assertTrue(client.members.toString().contains("member 2, which was not connected"),
                client.members::toString);
    }

    /** Members 1 and 2 were removed together, so 2 does not learn that 1 has stopped leading. */
    @Test
    void aFollowerThatNamesAFormerLeaderDoesNotKeepTheClientFromTheOthers() {
        submit();
        run();
        reply(0, Outcome.NOT_LEADER, 0, 0);
        pass(1);
        reply(1, Outcome.NOT_LEADER, 1, 0);
        reply(2, Outcome.NOT_LEADER, 0, 0);
        pass(1);

        assertEquals(List.of("1: kind 1", "2: kind 1", "1: kind 1", "3: kind 1"), said());
    }

    @Test
    void aFollowerGoesOnForwardingWhileTheLeaderHasNoConnection() {
        script.unconnected.add(2);
        submit();
        run();
        reply(0, Outcome.COMMITTED, 2, 17);

        assertEquals(List.of("1: kind 1", "1: 1/1 of 17"), said());
    }

    @Test
    void whatWasSentToAMembersFormerProcessIsSentAgainOnceTheNewOneAnswers() {
        open(2);
        said();
        script.disconnected.add(2);
        run();

        assertEquals(List.of("2: 1/1 of 17"), said());
    }
}
