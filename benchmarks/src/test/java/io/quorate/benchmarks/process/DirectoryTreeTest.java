package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTreeTest {
    /** Only Windows makes that hard. */
    @Test
    void aDirectoryIsRemovedAlthoughAnUnusedMappingOfItsFileRemains(@TempDir final Path parent)
            throws IOException {
        final Path member = Files.createDirectory(parent.resolve("member"));
        try (FileChannel file = FileChannel.open(Files.writeString(member.resolve("a"), "a"))) {
            assertEquals('a', file.map(FileChannel.MapMode.READ_ONLY, 0, 1).get());
        }

        DirectoryTree.remove(member);

        assertTrue(Files.notExists(member));
    }
}
