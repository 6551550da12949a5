package io.quorate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemErrorsTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void theErrorOfAFullDeviceIsAFullDiskAlsoAsACause() {
        final IOException full = assertThrows(IOException.class,
                () -> Files.write(Path.of("/dev/full"), new byte[1]));
        assertTrue(SystemErrors.isDiskFull(full));
        assertTrue(SystemErrors.isDiskFull(new UncheckedIOException("a batch", full)));
    }

    @Test
    void aWriteThatLackedOnlyRoomIsAFullDiskWhateverItsText() {
        final IOException quota = new IOException("Plattenplatz überschritten");
        assertFalse(SystemErrors.isDiskFull(quota));
        assertTrue(SystemErrors.isDiskFull(
                FileErrors.naming(Path.of("log"), new SystemErrors.NoRoomException(quota))));
    }

    @Test
    void otherErrorsAreNeitherAFullDiskNorALackOfFiles() {
        assertFalse(SystemErrors.isDiskFull(new IOException("Input/output error")));
        assertFalse(SystemErrors.isOutOfFiles(new IOException("Input/output error")));
    }
}
