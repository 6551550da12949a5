package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client joins commands only to messages that a slow link carries within its timeout. */
class RunLengthTest extends ScriptedClient {
    @Test
    void commandsAreJoinedToShortMessagesWhileLittleIsAcknowledged() {
        script.runCapacity = 64 << 10;
        client = connect(true);
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        said();

        for (int i = 0; i < 4; i++) {
            client.add(new Call(CallKind.COMMAND, 0, new byte[3_000], nowNs + 30_000 * MS,
                    (call, outcome, reply) -> {}));
        }
        run();

        final String twoCommands = "2: kind " + ClientRequest.COMMANDS;
        assertEquals(List.of(twoCommands, twoCommands), said());
    }
}
