package io.quorate.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.disk.UninterruptibleFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each error of a disk has the name of its file, and a reason. */
class FileErrorMessagesTest {
    private static final Path FILE = Path.of("00000007.log");

    @Test
    void anErrorWithoutANameGetsThatOfItsFile() {
        final IOException bare = new IOException("Input/output error");
        final IOException named = FileErrorMessages.naming(FILE, bare);

        assertEquals("00000007.log: Input/output error", FileErrorMessages.describe(named));
        assertSame(bare, named.getCause());
        assertSame(named, FileErrorMessages.naming(Path.of("log"), named));
    }

    @Test
    void anErrorWithoutAReasonGetsOne() {
        assertEquals("00000007.log: Permission denied",
                FileErrorMessages.describe(new AccessDeniedException(FILE.toString())));
        assertEquals("00000007.log: ClosedChannelException",
                FileErrorMessages.describe(FileErrorMessages.naming(FILE,
                        new ClosedChannelException())));
    }

    @Test
    void anErrorOfTheJvmIsNeverBlamedOnTheDisk() {
        for (final Throwable error : List.of(new ExceptionInInitializerError(),
                new NoClassDefFoundError(), new UnsupportedOperationException("getLong"),
                new IOException(new IllegalAccessError()))) {
            assertFalse(FileErrorMessages.mayBeOfDisk(error));
            assertTrue(FileErrorMessages.remedy(error).contains("--sun-misc-unsafe-memory-access"));
        }
        assertTrue(FileErrorMessages.mayBeOfDisk(new InternalError("a fault in a mapping")));
    }

    @Test
    void aFullDiskIsStillKnownOnceItsErrorHasAName() {
        assertTrue(OsErrorClassifier
                .isDiskFull(FileErrorMessages.naming(FILE,
                        new IOException("No space left on device"))));
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void aReadThatTheKernelRefusesNamesItsFile(@TempDir final Path directory) throws IOException {
        try (UninterruptibleFile file = UninterruptibleFile.toRead(directory)) {
            final IOException error =
                    assertThrows(IOException.class, () -> file.read(ByteBuffer.allocate(8), 0));

            assertTrue(error.getMessage().startsWith(directory + ": "), error.getMessage());
        }
    }
}
