package io.quorate.internal.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** One process at a time uses a directory. */
class DirectoryLockTest {
    private static final int TAKEN = 10;
    private static final int REFUSED = 11;

    @TempDir
    private Path directory;

    /** The other process: says by its exit code whether it gets the directory. */
    public static void main(final String[] arguments) throws IOException {
        try {
            DirectoryLock.take(Path.of(arguments[0])).close();
            System.exit(TAKEN);
        } catch (final StorageException e) {
            System.exit(REFUSED);
        }
    }

    private int askAnotherProcess() throws Exception {
        final Process other = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                DirectoryLockTest.class.getName(), directory.toString()).inheritIO().start();
        assertEquals(true, other.waitFor(60, TimeUnit.SECONDS));
        return other.exitValue();
    }

    @Test
    @Tag("ci")
    void anAttemptThatIsRefusedDoesNotGiveTheOwnersLockBack() throws Exception {
        final DirectoryLock owner = DirectoryLock.take(directory);
        try {
            assertThrows(StorageException.class, () -> DirectoryLock.take(directory));
            assertEquals(REFUSED, askAnotherProcess());
        } finally {
            owner.close();
        }
        assertEquals(TAKEN, askAnotherProcess());
        DirectoryLock.take(directory).close();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void aDirectoryIsTheSameByAnyName() throws IOException {
        final Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        final DirectoryLock owner = DirectoryLock.take(directory);
        try {
            assertThrows(StorageException.class, () -> DirectoryLock.take(link));
        } finally {
            owner.close();
        }
        DirectoryLock.take(link).close();
    }
}
