package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import org.junit.jupiter.api.Test;

/** A backlog of reads waits in the client, and not at the member. */
class ReadWindowTest extends ScriptedClient {
    private Call read(final CallKind kind) {
        return new Call(kind, 0, new byte[1], nowNs + 30_000 * MS, (call, outcome, reply) -> {});
    }

    private void readMany() {
        for (int i = 0; i < 5_000; i++) {
            client.add(read(CallKind.READ));
        }
        run();
    }

    @Test
    void repliesLossesAndTimeoutsMakeRoomAndAWaitingReadNeedsNone() {
        readMany();
        reply(0, Outcome.ANSWERED, 1, 1);
        assertEquals(4_097, said().size());
        pass(1_001);
        assertEquals(4_096, said().size());
        pass(30_000);
        readMany();
        assertEquals(4_096, said().size());

        client.add(read(CallKind.WAITING_READ));
        run();

        assertEquals(1, said().size());
    }

    @Test
    void longRepliesLetFewReadsBeUnderWay() {
        final ReadWindow window = new ReadWindow(4);
        final Call call = read(CallKind.READ);
        for (int i = 0; i < 100; i++) {
            window.onAnswer(call, 200_000);
        }

        int sent = 0;
        for (; window.hasRoom(); sent++) {
            window.onSent(call);
        }

        assertEquals(21, sent);
    }
}
