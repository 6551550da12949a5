package io.quorate.internal.os;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeccompCallCheckTest {
    @TempDir
    Path directory;

    private Path status(final int mode) throws IOException {
        return Files.writeString(directory.resolve("status"),
                "Name:\tjava\nSeccomp:\t" + mode + "\nSeccomp_filters:\t10\n");
    }

    @Test
    void everyCallIsAllowedWithoutAFilter() throws IOException {
        assertTrue(SeccompCallCheck.allows("setpriority", status(0), ""));
    }

    @Test
    void underAFilterOnlyTheNamedCallsAreAllowed() throws IOException {
        assertFalse(SeccompCallCheck.allows("setpriority", status(2), ""));
        assertFalse(SeccompCallCheck.allows("setpriority", status(2), "close_range"));
        assertTrue(SeccompCallCheck.allows("setpriority", status(2), "close_range, setpriority"));
    }

    @Test
    void aFilterIsAssumedWhereTheStatusIsHidden() {
        assertFalse(SeccompCallCheck.allows("setpriority", directory.resolve("hidden"), ""));
    }
}
