package io.quorate.server.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.server.cli.CommandOutput;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
class LockGuardedProcessTest {
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLossEndsTheGroupAlthoughNobodyReadsStandardError() throws InterruptedException {
        final CompletableFuture<Void> lost = new CompletableFuture<>();
        final CompletableFuture<Void> read = new CompletableFuture<>();
        final PrintWriter stalled = new PrintWriter(Writer.nullWriter()) {
            @Override
            public void println(final String note) {
                lost.complete(null);
                read.join();
            }
        };
        final CommandOutput out = new CommandOutput(stalled, stalled, false);
        final GuardedCommandStarter starter = new GuardedCommandStarter(Stream.of("sh", "-c",
                "trap '' TERM; sleep 3000 &").toList(), "job");

        try (JobGuard guard = new JobGuard(List.of("true"), out)) {
            assertEquals(0, new LockGuardedProcess(starter, guard, out)
                    .run(1, Duration.ofSeconds(1), lost));
        } finally {
            read.complete(null);
        }
    }
}
