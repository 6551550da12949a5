package io.quorate.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Waiting for a member that is silent for 12 seconds, with a clock that ticks at each poll. */
class SnapshotCommandTest {
    private final List<String> notes = new ArrayList<>();
    private long seconds;

    @Test
    void aSlowSnapshotIsReportedEveryFiveSeconds() {
        assertEquals(9, await(Duration.ofMinutes(1)));

        assertEquals(List.of("waiting for the snapshot of member 3: 5 s so far",
                "waiting for the snapshot of member 3: 10 s so far"), notes);
    }

    @Test
    void aTimeoutSaysThatTheSnapshotMayStillCome() {
        final String message =
                assertThrows(IllegalStateException.class, () -> await(Duration.ofSeconds(7)))
                        .getMessage();

        assertTrue(message.contains("the request is not cancelled"), message);
        assertEquals(8, seconds - 1, "the second in which it gave up");
    }

    private long await(final Duration timeout) {
        final CompletableFuture<Long> reply = new CompletableFuture<>();
        return new SnapshotCommand.Wait(3, timeout, () -> {
            if (seconds == 12) {
                reply.complete(9L);
            }
            return TimeUnit.SECONDS.toNanos(seconds++);
        }, notes::add).forReply(reply);
    }
}
