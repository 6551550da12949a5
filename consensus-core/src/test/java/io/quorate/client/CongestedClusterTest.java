package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client whose commands take longer than its response timeout repeats only the lost ones. */
class CongestedClusterTest extends ScriptedClient {
    private static final String KEEP_ALIVE = ": kind " + ClientRequest.KEEP_ALIVE;
    private static final int FIRST_COMMAND = 2;
    private static final int SECOND_COMMAND = 3;
    private static final int PROBE = 4;

    @BeforeEach
    void leaveTwoCommandsUnansweredAtTheLeader() {
        open(2);
        submit();
        run();
        pass(1_001);
    }

    @Test
    void whileNobodyAnswersItSendsOnlyKeepAlives() {
        submit();
        pass(1_001);
        pass(1_001);
        pass(10);
        assertEquals(List.of("3" + KEEP_ALIVE, "1" + KEEP_ALIVE, "2" + KEEP_ALIVE), from(PROBE));
    }

    @Test
    void commandsThatTheKeepAliveHasOvertakenAreRepeated() {
        reply(PROBE, Outcome.COMMITTED, 3, 18);
        assertEquals(List.of("3: 1/1 of 17", "3: 2/1 of 17"), from(PROBE + 1));
    }

    @Test
    void aLateReplyToAKeepAliveLetsTheCommandsGoToo() {
        pass(1_001);
        reply(PROBE, Outcome.COMMITTED, 1, 18);
        assertEquals(List.of("1: 1/1 of 17", "1: 2/1 of 17"), from(PROBE + 2));
    }

    @Test
    void aLeaderThatWasOnlySlowGetsItsClientBackAndNoCommandTwice() {
        script.messagesOfEach++;
        reply(FIRST_COMMAND, Outcome.COMMITTED, 2, 18);
        pass(900);
        reply(SECOND_COMMAND, Outcome.COMMITTED, 2, 19);
        reply(PROBE, Outcome.COMMITTED, 2, 20);
        pass(100);
        submit();
        run();
        reply(PROBE + 1, Outcome.COMMITTED, 2, 21);

        assertEquals(List.of("3: 3/3 of 17"), from(PROBE + 1));
        assertEquals(2, client.target());
    }

    @Test
    void aLeaderThatAnswersOnlyThroughAFollowerIsStillAvoided() {
        reply(PROBE, Outcome.COMMITTED, 2, 18);
        reply(PROBE + 1, Outcome.COMMITTED, 2, 19);
        assertEquals(3, client.target());
    }

    @Test
    void aLateReplyOfTheOldLeaderChangesNothingOnceAnotherHasCommitted() {
        reply(PROBE, Outcome.COMMITTED, 3, 20);
        reply(PROBE + 1, Outcome.COMMITTED, 3, 21);
        reply(SECOND_COMMAND, Outcome.COMMITTED, 2, 19);
        assertEquals(3, client.target());
    }

    @Test
    void aLateReplyOfTheOldLeaderChangesNothingOnceAnotherIsAnnounced() {
        script.correlations.add(LeaderNotice.CORRELATION);
        reply(PROBE + 1, Outcome.ANSWERED, 1, 5);
        reply(FIRST_COMMAND, Outcome.COMMITTED, 2, 18);
        assertEquals(1, client.target());
    }

    private List<String> from(final int place) {
        return soFar().subList(place, soFar().size());
    }
}
