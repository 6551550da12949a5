package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An inline client whose owner did something else for seconds. */
class PausedClientTest extends ScriptedClient {
    private final QuorateClient paused =
            new QuorateClient(new ClientAgent(script, settings(true), null, Runnable::run,
                    () -> nowNs), Duration.ofSeconds(1));

    @Override
    void submit() {
        paused.submit(new byte[1], reply -> outcomes.add(reply.outcome().toString()));
    }

    @Override
    void run() {
        paused.doWork();
    }

    @Test
    void whatIsUnansweredIsSentToTheSameMemberAgain() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        submit();
        paused.read(ReadLevel.LINEARIZABLE, new byte[1], reply -> outcomes.add("read"));
        run();
        said();
        pass(5_000);
        assertEquals(List.of("2: kind 3", "2: 2/2 of 17"), said());
    }

    @Test
    void aCommandAfterThePauseIsSentAtOnce() {
        open(2);
        reply(2, Outcome.COMMITTED, 2, 18);
        said();
        nowNs += 5_000 * MS;
        submit();
        run();
        assertEquals(List.of("2: 2/2 of 17"), said());
    }
}
