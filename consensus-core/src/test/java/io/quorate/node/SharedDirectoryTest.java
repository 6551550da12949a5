package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two members are given one directory, whatever their storage is. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers")
class SharedDirectoryTest {
    private static long nextCluster = 7_000_000;

    @TempDir
    private Path directory;

    private RaftNode launch(final String storage) {
        final Durability durability = "memory".equals(storage) ? Durability.MEMORY
                : Durability.PAGE_CACHE;
        return RaftNode.launch(NodeConfig.builder().cluster(nextCluster++).member(1, "")
                .storage(storage, durability).transport("loopback").bootstrap(true)
                .directory(directory).build(), InlineCluster.ECHO);
    }

    /** The files by name: an inode is another when a file was replaced. */
    private Map<String, Object> files() throws IOException {
        final Map<String, Object> files = new TreeMap<>();
        try (Stream<Path> found = Files.list(directory)) {
            for (final Path file : found.toList()) {
                files.put(file.getFileName().toString(), Files.getAttribute(file, "unix:ino"));
            }
        }
        files.remove("health.probe");        // the running member writes it when it likes
        return files;
    }

    @ParameterizedTest
    @CsvSource({"mapped,memory", "memory,mapped", "memory,memory", "mapped,mapped"})
    void theSecondIsRefusedAndReplacesNothing(final String first, final String second)
            throws IOException {
        try (RaftNode node = launch(first)) {
            final Map<String, Object> before = files();
            final String refusal =
                    assertThrows(StorageException.class, () -> launch(second)).getMessage();
            assertTrue(refusal.contains("is in use by another member"), refusal);
            assertEquals(before, files());
            assertTrue(node.isRunning());
        }
        launch("memory").close();            // the directory is free again
    }
}
