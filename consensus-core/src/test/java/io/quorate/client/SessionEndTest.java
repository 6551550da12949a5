package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After the end of a session only commands that were not executed go on in the next one. */
class SessionEndTest extends ScriptedClient {
    /** Opens session 17 at member 2 and completes command 1; the next is number 2. */
    private void openAndSettle() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        outcomes.clear();
        said();
    }

    private void submitTwo() {
        submit();
        submit();
        run();
        assertEquals(List.of("2: 2/2 of 17", "2: 3/2 of 17"), soFar());
    }

    @Test
    void refusedCommandsGoOnInOrderInTheNextSession() {
        openAndSettle();
        submitTwo();
        reply(0, Outcome.SESSION_EXPIRED, 2, 0);
        assertEquals("2: kind 1", soFar().get(2));
        reply(2, Outcome.COMMITTED, 2, 40);
        assertEquals(List.of("2: 1/1 of 40", "2: 2/1 of 40"), soFar().subList(3, 5));
        assertEquals(List.of(), outcomes);
    }

    @Test
    void aCommandWithoutAReplyIsInDoubt() {
        openAndSettle();
        submitTwo();                                 // both may be executed by now
        script.refusedFrom = 3;
        timeOutAndProbe(3);                          // member 2 is silent; member 3 takes one
        assertEquals(List.of("3: 2/2 of 17"), soFar().subList(3, 4));
        reply(3, Outcome.SESSION_EXPIRED, 3, 0);
        pass(1_001);
        assertEquals(List.of("3 INDETERMINATE", "2 INDETERMINATE"), outcomes);
    }

    @Test
    void aRefusedCommandAfterOneInDoubtGoesOnInTheNextSession() {
        openAndSettle();
        submit();
        run();
        reply(0, Outcome.INDETERMINATE, 2, 0);
        submit();
        pass(11);
        assertEquals(List.of("2: 2/2 of 17", "2: 3/2 of 17"), soFar().subList(1, 3));
        reply(1, Outcome.SESSION_EXPIRED, 2, 0);
        assertEquals(List.of(), outcomes);           // number 3 still awaits its answer
        reply(2, Outcome.SESSION_EXPIRED, 2, 0);
        assertEquals(List.of("2 INDETERMINATE"), outcomes);
        reply(3, Outcome.COMMITTED, 2, 40);
        assertEquals(List.of("2: 1/1 of 40"), soFar().subList(4, 5));
    }

    @Test
    void theOldSessionsRepliesAreWaitedForOneResponseTimeoutAtMost() {
        openAndSettle();
        submit();
        run();
        pass(500);
        script.correlations.add(CommandSender.ofSession(2));
        reply(1, Outcome.SESSION_EXPIRED, 2, 0);     // the reply to its keep-alive
        assertEquals(List.of(), outcomes);
        pass(1_001);
        assertEquals(List.of("2 INDETERMINATE"), outcomes);
    }

    @Test
    void aFinalRefusalDoesNotProveThatAnEarlierAttemptWasNotExecuted() {
        openAndSettle();
        submit();
        run();
        timeOutAndProbe(3);
        reply(2, Outcome.TOO_LARGE, 3, 0);           // member 3 has another max-command
        assertEquals(List.of("2 INDETERMINATE"), outcomes);
    }

    @Test
    void failOnOverloadAppliesOnlyIfNoEarlierAttemptIsInDoubt() {
        client = connect(false);
        openAndSettle();
        submit();
        run();
        pass(1_001);
        reply(1, Outcome.OVERLOADED, 3, 0);
        assertEquals(List.of(), outcomes);
        pass(21);
        reply(2, Outcome.COMMITTED, 3, 19);
        assertEquals(List.of("2 COMMITTED"), outcomes);
    }

    @Test
    void aCommandRefusedUntilItsTimeoutWasNotExecuted() {
        openAndSettle();
        submit();
        run();
        reply(0, Outcome.BACK_PRESSURED, 2, 0);
        script.refusedFrom = 2;
        pass(30_001);
        assertEquals(List.of("2 NOT_LEADER"), outcomes);
    }
}
