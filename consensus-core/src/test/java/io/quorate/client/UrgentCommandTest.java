package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command that must not wait for the client's backlog. The window has four places. */
class UrgentCommandTest extends ScriptedClient {
    private void submitUrgent() {
        client.add(new Call(CallKind.URGENT, 0, new byte[1], nowNs + 30_000 * MS,
                (call, outcome, reply) -> outcomes.add("urgent " + outcome)));
    }

    @Test
    void itTakesTheNextPlaceInTheWindowAndTheOthersKeepTheirOrder() {
        open(2);
        for (int i = 0; i < 1_000; i++) {
            submit();
        }
        run();
        submitUrgent();

        for (int place = 2; place < 8; place++) {
            reply(place, Outcome.COMMITTED, 2, 20 + place);
        }

        assertEquals(List.of("1 COMMITTED", "2 COMMITTED", "3 COMMITTED", "4 COMMITTED",
                "urgent COMMITTED", "5 COMMITTED"), outcomes);
    }

    @Test
    void aCommandThatItHasOvertakenStillEndsAtItsOwnDeadline() {
        open(2);
        submit();
        nowNs += 500 * MS;
        submitUrgent();
        run();

        pass(29_500);

        assertEquals(List.of("1 INDETERMINATE", "2 INDETERMINATE"), outcomes);
    }
}
