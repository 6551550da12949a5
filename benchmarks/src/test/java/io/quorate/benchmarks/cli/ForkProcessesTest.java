package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class ForkProcessesTest {
    private static Process forkOf(final Path run) throws IOException {
        final Process fork = new ProcessBuilder("sh", "-c", "echo; read line",
                "-Dquorate.run=" + run, "Main").start();
        assertEquals('\n', fork.getInputStream().read());
        return fork;
    }

    @Test
    void onlyTheForksOfThatRunAreNamedAndKilled(@TempDir final Path runs) throws Exception {
        final Process own = forkOf(runs.resolve("a"));
        final Process other = forkOf(runs.resolve("a-2"));
        try {
            final ForkProcesses forks = new ForkProcesses(runs.resolve("a"));
            forks.reportAfter(Duration.ZERO,
                    text -> assertTrue(text.endsWith("kill -9 " + own.pid()), text)).join();

            forks.killAfter(Duration.ofHours(1)).cancel(false);
            assertTrue(own.isAlive());
            forks.killAfter(Duration.ZERO).join();

            assertEquals(137, own.waitFor());
            assertTrue(other.isAlive());
        } finally {
            own.destroy();
            other.destroy();
        }
    }
}
