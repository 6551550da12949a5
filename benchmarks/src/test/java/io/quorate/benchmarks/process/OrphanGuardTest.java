package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class OrphanGuardTest {
    @TempDir
    private Path temporary;

    /** Starts a child and makes a directory, prints both, and waits to be killed. */
    static final class Measurement {
        private Measurement() {
        }

        public static void main(final String[] arguments) throws IOException {
            final Process member = new ProcessBuilder("sleep", "120").start();
            final OrphanGuard guard = OrphanGuard.killing(member);
            final TempDataDirectory files = TempDataDirectory.in(Path.of(arguments[0]), "test");
            System.out.println(member.pid() + " " + files.path());
            System.in.read();
            guard.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMembersAndFilesOfAMeasurementThatIsEndedGoWithIt(final boolean isKilled)
            throws Exception {
        final Process measurement = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), Measurement.class.getName(),
                temporary.toString()).start();
        final String[] said =
                measurement.inputReader(StandardCharsets.UTF_8).readLine().split(" ", -1);
        final ProcessHandle member = ProcessHandle.of(Long.parseLong(said[0])).orElseThrow();
        assertTrue(Files.exists(Path.of(said[1])));

        if (isKilled) {
            measurement.toHandle().destroyForcibly();
        } else {
            measurement.toHandle().destroy();
            measurement.waitFor();
            assertFalse(member.isAlive() || Files.exists(Path.of(said[1])), "it waits for both");
        }

        while (member.info().command().isPresent() || Files.exists(Path.of(said[1]))) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            assertFalse(Thread.interrupted(), "the member or its files are still there");
        }
    }

    @Test
    void aGuardThatIsClosedLeavesTheDirectoryAndNoProcess() {
        final Set<ProcessHandle> before =
                ProcessHandle.current().children().collect(Collectors.toSet());

        OrphanGuard.removing(temporary).close();

        assertTrue(ProcessHandle.current().children().allMatch(before::contains));
        assertTrue(Files.exists(temporary));
    }
}
