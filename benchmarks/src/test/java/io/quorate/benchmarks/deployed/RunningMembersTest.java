package io.quorate.benchmarks.deployed;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for /proc")
class RunningMembersTest {
    private static String refusal(final ProcessHandle process) {
        try {
            new RunningMembers(List.of(process)).requireAllRan();
            return "";
        } catch (final IllegalStateException e) {
            return e.getMessage();
        }
    }

    @Test
    void aProcessThatDoesNotRunOrHasEndedFailsTheMeasurement() throws IOException {
        final Process idle = new ProcessBuilder("sleep", "600").start();
        try {
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (!refusal(idle.toHandle()).contains("has not run")) {
                assertTrue(System.nanoTime() - deadlineNs < 0, "its rest is not noticed");
            }
            final RunningMembers members = new RunningMembers(List.of(idle.toHandle()));
            idle.destroyForcibly().onExit().join();

            final String said =
                    assertThrows(IllegalStateException.class, members::requireAllRan).getMessage();
            assertTrue(said.contains("has ended"), said);
        } finally {
            idle.destroyForcibly();
        }
    }
}
