package io.quorate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OsErrorClassifierTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
    void theErrorOfAFullDeviceIsAFullDiskAlsoAsACause() {
        final IOException full = assertThrows(IOException.class,
                () -> Files.write(Path.of("/dev/full"), new byte[1]));
        assertTrue(OsErrorClassifier.isDiskFull(full));
        assertTrue(OsErrorClassifier.isDiskFull(new UncheckedIOException("a batch", full)));
    }

    @Test
    void aWriteThatLackedOnlyRoomIsAFullDiskWhateverItsText() {
        final IOException quota = new IOException("Plattenplatz überschritten");
        assertFalse(OsErrorClassifier.isDiskFull(quota));
        assertTrue(OsErrorClassifier.isDiskFull(
                FileErrorMessages.naming(Path.of("log"),
                        new OsErrorClassifier.NoRoomException(quota))));
    }

    @Test
    void otherErrorsAreNeitherAFullDiskNorALackOfFiles() {
        assertFalse(OsErrorClassifier.isDiskFull(new IOException("Input/output error")));
        assertFalse(OsErrorClassifier.isOutOfFiles(new IOException("Input/output error")));
    }
}
