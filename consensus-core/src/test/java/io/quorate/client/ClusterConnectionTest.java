package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a client finds the leader, keeps its session, and resends what may be lost. */
class ClusterConnectionTest extends ScriptedClient {
    @Test
    void closingEndsAllCallsEvenIfTheTransportThrows() {
        open(2);
        script.isBroken = true;
        client.close();
        assertEquals(List.of("1 INDETERMINATE"), outcomes);
    }

    @Test
    void theLeaderIsFoundByAHintAndASessionIsOpened() {
        open(3);
        reply(2, Outcome.COMMITTED, 3, 18);
        assertEquals(List.of("1 COMMITTED"), outcomes);
        assertEquals(0, client.unanswered());
    }

    @Test
    void aClientSwitchesFromAMemberThatForwardsToTheLeader() {
        submit();
        run();
        reply(0, Outcome.COMMITTED, 2, 17);         // its session, opened through member 1
        submit();
        run();
        assertEquals(List.of("1: kind 1", "2: 1/1 of 17", "2: 2/1 of 17"), soFar());
        reply(1, Outcome.COMMITTED, 3, 18);         // 2 does not lead any more
        assertEquals(List.of("3: 2/2 of 17"), soFar().subList(3, 4));
        reply(3, Outcome.COMMITTED, 3, 19);
        assertEquals(List.of("1 COMMITTED", "2 COMMITTED"), outcomes);
    }

    @Test
    void aDeadLeaderIsNotAskedWhileAnotherMemberForwardsToIt() {
        open(2);
        timeOutAndProbe(2);                         // 2 receives from the other members only
        reply(4, Outcome.COMMITTED, 2, 18);
        said();
        submit();
        run();
        assertEquals(List.of("3: 2/2 of 17"), said());
    }

    @Test
    void aFollowerThatLeavesACommandInDoubtIsLeftForItsLeader() {
        open(2);
        said();
        submit();
        run();
        reply(0, Outcome.INDETERMINATE, 3, 0);
        assertEquals(List.of("2: 2/1 of 17", "3: 1/1 of 17", "3: 2/1 of 17"), said());
    }

    @Test
    void aWindowOfCommandsIsSentAndTheFirstUnansweredIsReported() {
        open(2);
        for (int i = 0; i < 5; i++) {
            submit();
        }
        run();
        assertEquals(List.of("2: 2/1 of 17", "2: 3/1 of 17", "2: 4/1 of 17"),
                soFar().subList(3, 6));
        reply(4, Outcome.COMMITTED, 2, 20);         // the third: the first is still outstanding
        assertEquals(6, script.said.size());
        reply(2, Outcome.COMMITTED, 2, 18);
        assertEquals(List.of("2: 5/2 of 17"), soFar().subList(6, 7));
    }

    @Test
    void commandsLostWithALeaderAreResentInOrderToTheNext() {
        open(2);
        submit();
        submit();
        run();
        reply(2, Outcome.COMMITTED, 2, 18);
        said();
        timeOutAndProbe(3);
        assertEquals(List.of("3: kind 4", "3: 2/2 of 17", "3: 3/2 of 17"), soFar());
        reply(1, Outcome.NOT_LEADER, 1, 0);
        assertEquals(List.of("1: 2/2 of 17", "1: 3/2 of 17"), said().subList(3, 5));
        assertEquals(List.of("1 COMMITTED"), outcomes);
    }

    /** It was suspended for longer than the client waits, and for less than an election timeout. */
    @Test
    void aDeadLeaderIsAskedAgainIfOthersNameItAfterAResponseTimeout() {
        open(2);
        said();
        pass(1_001);
        assertEquals(List.of("3: kind 4"), soFar());
        reply(0, Outcome.NOT_LEADER, 2, 0);         // it may not have noticed yet that 2 is gone
        said();
        pass(11);
        assertEquals(List.of("1: 1/1 of 17"), soFar());
        pass(990);
        reply(0, Outcome.NOT_LEADER, 2, 0);
        assertEquals("2: 1/1 of 17", script.said.getLast());
        reply(script.said.size() - 1, Outcome.COMMITTED, 2, 18);
        assertEquals(List.of("1 COMMITTED"), outcomes);
    }

    /** Members that forwarded commands to a partitioned leader count as failed, too. */
    @Test
    void aLeaderWithoutAMajorityIsLeftForDeadMembers() {
        open(2);
        reply(2, Outcome.NOT_LEADER, 0, 0);         // it has lost its majority
        pass(11);
        pass(1_001);                                // 3 forwards to it, and there is no reply
        pass(1_001);                                // nor through 1
        assertEquals(2, client.target());
        reply(script.said.size() - 1, Outcome.NOT_LEADER, 0, 0);
        pass(11);
        // It is the leader now.
        assertEquals("3: 1/1 of 17", script.said.getLast());
    }

    @Test
    void aCommandInDoubtIsResentInTheSameSession() {
        open(2);
        reply(2, Outcome.INDETERMINATE, 2, 0);
        said();
        pass(11);
        assertEquals(List.of("2: 1/1 of 17"), said());
    }

    @Test
    void aReplyOfAnEarlierRoundCountsOnlyIfItIsASuccess() {
        open(2);
        final long early = script.correlations.get(2);
        pass(1_001);
        said();
        script.correlations.add(early);
        reply(0, Outcome.NOT_LEADER, 1, 0);
        assertEquals(3, client.target());
        reply(0, Outcome.COMMITTED, 2, 18);
        assertEquals(List.of("1 COMMITTED"), outcomes);
    }

    @Test
    void aClusterWithoutRoomForASessionIsReported() {
        submit();
        run();
        reply(0, Outcome.SESSIONS_FULL, 1, 0);
        assertEquals(List.of("1 SESSIONS_FULL"), outcomes);
    }

    @Test
    void anIdleClientKeepsItsSessionAlive() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        said();
        pass(19_000);
        assertEquals(List.of(), said());
        pass(1_001);
        assertEquals(List.of("2: kind " + ClientRequest.KEEP_ALIVE), said());
    }

    @Test
    void aCallFailsAfterItsTimeout() {
        open(2);
        for (int i = 0; i < 31; i++) {
            pass(1_000);
        }
        assertEquals(List.of("1 INDETERMINATE"), outcomes);
        submit();
        client.close();
        assertEquals(List.of("1 INDETERMINATE", "2 STOPPED"), outcomes);
    }
}
