package io.quorate.linux;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemCallFilterTest {
    @TempDir
    Path directory;

    private Path status(final int mode) throws IOException {
        return Files.writeString(directory.resolve("status"),
                "Name:\tjava\nSeccomp:\t" + mode + "\nSeccomp_filters:\t10\n");
    }

    @Test
    void everyCallIsAllowedWithoutAFilter() throws IOException {
        assertTrue(SystemCallFilter.allows("setpriority", status(0), ""));
    }

    @Test
    void underAFilterOnlyTheNamedCallsAreAllowed() throws IOException {
        assertFalse(SystemCallFilter.allows("setpriority", status(2), ""));
        assertFalse(SystemCallFilter.allows("setpriority", status(2), "close_range"));
        assertTrue(SystemCallFilter.allows("setpriority", status(2), "close_range, setpriority"));
    }

    @Test
    void aFilterIsAssumedWhereTheStatusIsHidden() {
        assertFalse(SystemCallFilter.allows("setpriority", directory.resolve("hidden"), ""));
    }
}
