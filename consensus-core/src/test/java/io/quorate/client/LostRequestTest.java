package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A request or its reply is lost, while the member answers those of the other kind. */
class LostRequestTest extends ScriptedClient {
    private static final int EVERY_MS = 100;
    private static final int WAIT_MS = 5_000;            // five response timeouts

    @ParameterizedTest
    @EnumSource(names = {"READ", "STATUS", "COMMAND"})
    void aMemberWhoseConnectionTakesNothingIsLeft(final CallKind kind) {
        script.full.add(1);
        client.add(new Call(kind, 0, new byte[1], nowNs + 30_000 * MS, (call, end, reply) -> {}));
        run();
        pass(1_000);
        assertEquals(1, client.target());

        pass(1);
        assertEquals(2, client.target());
    }

    @Test
    void aMemberThatAnswersReadsButLosesCommandsIsLeftAfterTwoTimeouts() {
        open(2);
        said();

        answerOnlyReads(1_900);
        assertEquals(2, client.target());
        answerOnlyReads(100);
        reply(script.said.lastIndexOf("3: kind 4"), Outcome.COMMITTED, 2, 18);

        assertTrue(script.said.contains("3: 1/1 of 17"), () -> "not sent again: " + script.said);
    }

    @Test
    void aLostCommandIsSentAgainWhileTheKeepAlivesOfAShortSessionAreAnswered() {
        sessionTimeoutMs = 900;
        open(2);
        said();

        for (int ms = 0; ms < WAIT_MS && !script.said.contains("3: 1/1 of 17"); ms += EVERY_MS) {
            said();
            pass(EVERY_MS);
            if (!script.said.isEmpty()) {
                reply(0, Outcome.COMMITTED, 2, 18);
            }
        }

        assertTrue(script.said.contains("3: 1/1 of 17"), "not sent again");
    }

    @Test
    void aMemberThatHasJustBecomeLeaderGetsAWholeTimeout() {
        open(2);
        pass(990);
        script.correlations.add(LeaderNotice.CORRELATION);
        reply(script.said.size(), Outcome.ANSWERED, 2, 5);

        pass(1_000);

        assertEquals(2, client.target());
    }

    @Test
    void aLostReadIsSentAgainWhileCommandsAreAnswered() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        read();
        said();

        for (int ms = 0; ms < 2_000; ms += EVERY_MS) {
            submit();
            run();
            reply(script.said.size() - 1, Outcome.COMMITTED, 2, 18);
            pass(EVERY_MS);
        }

        assertTrue(script.said.contains("3: kind " + ClientRequest.READ),
                () -> "not sent again: " + script.said);
    }

    @Test
    void aLostReadIsSentAgainWhileLaterReadsAreAnswered() {
        read();

        answerOnlyReads(2_000);

        assertTrue(script.said.contains("2: kind " + ClientRequest.READ), script.said::toString);
    }

    /** They were confirmed sooner than the command was committed. */
    @Test
    void aCommandWaitsBehindTheSlowRepliesToReadsThatWereSentSoonAfterIt() {
        open(2);
        pass(100);
        for (int i = 0; i < 10; i++) {
            read();
        }

        for (int i = 0; i < 10; i++) {
            pass(800);
            reply(3 + i, Outcome.ANSWERED, 2, 17);
        }

        assertEquals(13, said().size());
    }

    @Test
    void readsThatAreAnsweredSlowlyAndInTurnAreNotSentAgain() {
        for (int i = 0; i < 3; i++) {
            read();
        }

        for (int i = 0; i < 3; i++) {
            pass(900);
            reply(i, Outcome.ANSWERED, 1, 17);
        }

        assertEquals(3, said().size());
    }

    @Test
    void aReadIsNotSentAgainUntilTheBytesOfItsReplyStopArriving() {
        read();
        said();

        for (int i = 0; i < 20; i++) {
            script.arrivingNs += 400 * MS;
            pass(400);
        }
        assertEquals(List.of(), said());

        pass(1_001);
        assertEquals(List.of("2: kind " + ClientRequest.READ), said());
    }

    private void answerOnlyReads(final int forMs) {
        for (int ms = 0; ms < forMs; ms += EVERY_MS) {
            read();
            reply(script.said.size() - 1, Outcome.ANSWERED, 2, 17);
            pass(EVERY_MS);
        }
    }

    private void read() {
        client.add(new Call(CallKind.READ, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) -> {}));
        run();
    }
}
