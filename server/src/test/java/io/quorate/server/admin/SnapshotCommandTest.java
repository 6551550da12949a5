package io.quorate.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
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
    void aMemberThatIsSilentAtTheTimeoutCountsAsDown() {
        final CommandFailedException failure =
                assertThrows(CommandFailedException.class, () -> await(Duration.ofSeconds(7)));

        assertEquals(CommandFailureCode.MEMBER_DOWN, failure.failure());
        assertTrue(failure.getMessage().contains("has not answered for 8 s"), failure::getMessage);
    }

    @Test
    void aMemberThatAnswersAtTheTimeoutIsStillWriting() {
        final SnapshotCommand.Wait wait = new SnapshotCommand.Wait(3, Duration.ofSeconds(1),
                () -> TimeUnit.SECONDS.toNanos(seconds++), notes::add);
        final CompletableFuture<String> status = CompletableFuture.completedFuture("no snapshot");
        assertEquals("no snapshot", wait.forReply(status));

        final IllegalStateException failure =
                assertThrows(IllegalStateException.class, () -> wait.forReply(status));

        assertEquals(CommandFailureCode.FAILED, CommandFailureCode.of(failure));
        assertTrue(failure.getMessage().contains("is not cancelled"), failure::getMessage);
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
