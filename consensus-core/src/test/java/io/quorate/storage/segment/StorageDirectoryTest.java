package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How a first start reacts to what it finds in place of its directory. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class StorageDirectoryTest {
    @TempDir
    private Path temp;

    private StorageDirectory directory() {
        return new StorageDirectory(temp.resolve("above").resolve("member"));
    }

    /** Sets the parent's mode; skips the test for users that may read any directory. */
    private void allowAbove(final String mode) throws IOException {
        final Path above = temp.resolve("above");
        Files.setPosixFilePermissions(above, PosixFilePermissions.fromString("---------"));
        Assumptions.assumeFalse(Files.isReadable(above));
        Files.setPosixFilePermissions(above, PosixFilePermissions.fromString(mode));
    }

    @AfterEach
    void allowAll() throws IOException {
        if (Files.exists(temp.resolve("above"))) {
            Files.setPosixFilePermissions(temp.resolve("above"),
                    PosixFilePermissions.fromString("rwxrwxrwx"));
        }
    }

    @Test
    void anUnreadableDirectoryIsNotTreatedAsAbsent() throws IOException {
        Files.createDirectories(temp.resolve("above").resolve("member"));
        allowAbove("---------");
        final StorageException refusal =
                assertThrows(StorageException.class, () -> directory().isNew());
        assertTrue(refusal.getMessage().contains("cannot check whether"), refusal.getMessage());
    }

    @Test
    void aDirectoryIsCreatedInAParentThatMayBeEnteredButNotListed() throws IOException {
        Files.createDirectories(temp.resolve("above"));
        allowAbove("-wx--x--x");
        try (StorageDirectory directory = directory()) {
            directory.lock();
            directory.prepare();
        }
        allowAll();
        assertTrue(Files.exists(temp.resolve("above").resolve("member").resolve("log")));
    }

    @Test
    void filesOfANodeWithoutStorageDoNotPreventAFirstStart() throws IOException {
        final Path member = Files.createDirectories(temp.resolve("above").resolve("member"));
        Files.writeString(member.resolve("counters.dat"), "");
        Files.writeString(member.resolve("health.probe"), "");
        Files.createDirectory(member.resolve("lost+found"));
        assertTrue(directory().isNew());
        Files.writeString(member.resolve("hard-state"), "");
        assertFalse(directory().isNew());
    }

    @Test
    void aDirectoryThatHasLostAllFilesOfItsStorageIsNotNew() throws IOException {
        final Path member = temp.resolve("above").resolve("member");
        Files.createDirectories(member.resolve("log"));
        assertTrue(directory().isNew(), "an interrupted first start");
        Files.writeString(member.resolve("counters.dat"), "");
        assertThrows(StorageException.class, () -> directory().isNew());
    }
}
