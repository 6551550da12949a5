package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.wire.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backlog of reads waits in the client, and not at the member. */
class ReadLimitTest extends ScriptedClient {
    private ReadLevel level = ReadLevel.BOUNDED;

    private void read(final CallKind kind, final int times) {
        for (int i = 0; i < times; i++) {
            client.add(new Call(kind, level.code(), new byte[1], nowNs + 30_000 * MS,
                    (call, outcome, reply) -> outcomes.add(kind.name())));
        }
        run();
    }

    @Test
    void aLossRepeatsOnlyOneWindow() {
        read(CallKind.READ, 5_000);
        assertEquals(256, said().size());

        pass(1_001);

        assertEquals(256, said().size());
    }

    @Test
    void watchesThatTheMemberHoldsTakeNoRoomFromReads() {
        read(CallKind.BACKGROUND_READ, 5_000);
        said();

        read(CallKind.READ, 1);

        assertEquals(1, said().size());
    }

    @Test
    void aFollowerWithoutRoomForReadsIsLeftForItsLeader() {
        read(CallKind.READ, 1);

        reply(0, Outcome.BACK_PRESSURED, 3, 0);
        pass(100);

        assertEquals("3: kind " + ClientRequest.READ, said().get(1));
    }

    @Test
    void aFollowerThatAnswersOnlyLocalReadsIsLeft() {
        level = ReadLevel.LINEARIZABLE;
        read(CallKind.READ, 1);
        level = ReadLevel.LOCAL;

        for (int ms = 0; ms < 2_400; ms += 200) {
            read(CallKind.READ, 1);
            reply(script.said.size() - 1, Outcome.ANSWERED, 2, 1);
            pass(200);
        }

        assertTrue(said().contains("2: kind " + ClientRequest.READ));
    }

    @Test
    void theQueryOfALockDoesNotWaitForTheBacklog() {
        read(CallKind.READ, 5_000);
        read(CallKind.BACKGROUND_READ, 1);

        reply(256, Outcome.ANSWERED, 1, 1);

        assertEquals(List.of("BACKGROUND_READ"), outcomes);
    }

    @ParameterizedTest
    @CsvSource({"READ, REFUSED", "BACKGROUND_READ, ANSWERED"})
    void neitherRefusalsNorIdleWatchesWidenTheWindow(final CallKind kind, final Outcome outcome) {
        read(kind, 100);
        for (int i = 0; i < 100; i++) {
            reply(i, outcome, 1, 1);
        }
        said();

        read(CallKind.READ, 5_000);

        assertEquals(256, said().size());
    }

    @ParameterizedTest
    @CsvSource({"200000, 21", "100, 1024"})
    void theLengthOfRepliesDecidesHowManyReadsAreUnderWay(final int bytes, final int reads) {
        read(CallKind.READ, 100);
        script.answerAll(request -> Reply.of(Outcome.ANSWERED, 1, 1, new byte[bytes]));
        run();

        read(CallKind.READ, 5_000);

        assertEquals(reads, said().size());
    }
}
