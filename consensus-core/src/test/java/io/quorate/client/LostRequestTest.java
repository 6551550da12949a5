package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import org.junit.jupiter.api.Test;

/** A request or its reply is lost, while the member answers those of the other kind. */
class LostRequestTest extends ScriptedClient {
    private static final int EVERY_MS = 100;
    private static final int WAIT_MS = 5_000;            // five response timeouts

    @Test
    void aLostCommandIsSentAgainWhileReadsAreAnswered() {
        open(2);
        said();

        for (int ms = 0; ms < WAIT_MS; ms += EVERY_MS) {
            read();
            reply(script.said.size() - 1, Outcome.ANSWERED, 2, 17);
            pass(EVERY_MS);
        }
        reply(script.said.lastIndexOf("2: kind 4"), Outcome.COMMITTED, 2, 18);

        assertTrue(script.said.contains("2: 1/1 of 17"), () -> "not sent again: " + script.said);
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

    private void read() {
        client.add(new Call(CallKind.READ, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) -> {}));
        run();
    }
}
