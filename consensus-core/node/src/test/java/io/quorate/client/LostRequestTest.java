package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.LeaderNotice;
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
    void aLostCommandIsSentAgainWhileReadsAreAnswered() {
        open(2);
        said();

        answerOnlyReads(1_500);
        reply(script.said.lastIndexOf("2: kind 4"), Outcome.COMMITTED, 2, 18);

        assertTrue(script.said.contains("2: 1/1 of 17"), () -> "not sent again: " + script.said);
    }

    @Test
    void aLostCommandIsSentAgainWhileTheKeepAlivesOfAShortSessionAreAnswered() {
        sessionTimeoutMs = 900;
        open(2);
        said();

        for (int ms = 0; ms < WAIT_MS && !script.said.contains("2: 1/1 of 17"); ms += EVERY_MS) {
            said();
            pass(EVERY_MS);
            if (script.said.contains("2: kind 4")) {
                reply(0, Outcome.COMMITTED, 2, 18);
            }
        }

        assertTrue(script.said.contains("2: 1/1 of 17"), "not sent again");
    }

    @Test
    void aMemberThatLostACommandAndThenBecameLeaderIsNotLeft() {
        open(2);
        pass(990);
        script.correlations.add(LeaderNotice.CORRELATION);
        reply(script.said.size(), Outcome.ANSWERED, 2, 5);
        said();

        pass(11);
        reply(0, Outcome.COMMITTED, 2, 18);

        assertEquals(List.of("2: kind 4", "2: 1/1 of 17"), said());
    }

    @Test
    void aLostReadIsSentAgainWhileCommandsAreAnswered() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        read();
        said();

        for (int ms = 0; ms < WAIT_MS; ms += EVERY_MS) {
            submit();
            run();
            reply(script.said.size() - 1, Outcome.COMMITTED, 2, 18);
            pass(EVERY_MS);
        }

        assertTrue(script.said.contains("2: kind " + ClientRequest.READ),
                () -> "not sent again: " + script.said);
    }

    @Test
    void aLostReadIsSentAgainWhileLaterReadsAreAnswered() {
        read();

        for (int ms = 0; ms < 1_000; ms += EVERY_MS) {
            read();
            reply(script.said.size() - 1, Outcome.ANSWERED, 1, 17);
            pass(EVERY_MS);
        }
        said();
        pass(1);

        assertEquals(List.of("1: kind " + ClientRequest.READ), said());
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

    @Test
    void aMemberThatAnswersReadsButLosesCommandsTwiceIsLeft() {
        open(2);
        said();

        answerOnlyReads(2_300);

        assertEquals(List.of("2: kind 4", "3: kind 4"),
                said().stream().filter(request -> request.endsWith("kind 4")).toList());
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
