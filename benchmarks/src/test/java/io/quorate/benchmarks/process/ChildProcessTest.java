package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class ChildProcessTest {
    @TempDir
    private Path directory;

    private ChildProcess shell(final String script) {
        return new ChildProcess("the shell", List.of("sh", "-c", script), directory.resolve("log"));
    }

    @Test
    void aProcessThatEndsByItselfIsToldWithItsLastLines() {
        final ChildProcess child = shell("echo no room; exit 3");
        child.start();
        child.awaitEnd();

        assertEquals("the shell exited unexpectedly with code 3: no room",
                assertThrows(IllegalStateException.class, child::checkFailure).getMessage());
    }

    @Test
    void anInterruptDoesNotStartAProcessBesideTheOneBefore() {
        final ChildProcess child = shell("exec sleep 120");
        child.start();
        final ProcessHandle first = child.handle();
        child.kill();

        Thread.currentThread().interrupt();
        child.start();

        assertTrue(Thread.interrupted(), "the interrupt is kept");
        assertFalse(first.isAlive());
        assertTrue(child.runs());
        child.kill();
        child.awaitEnd();
    }
}
