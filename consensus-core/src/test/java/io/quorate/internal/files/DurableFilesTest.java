package io.quorate.internal.files;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    private static final int BYTES = 64 << 10;

    @TempDir
    private Path directory;

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Test
    void syncingADirectoryLeavesNothingInIt() throws IOException {
        DurableFiles.createDirectories(directory.resolve("new"));
        DurableFiles.forceDirectory(directory);

        assertEquals(List.of(directory.resolve("new")), files());
        Files.delete(directory.resolve("new"));
        assertThrows(IOException.class,
                () -> DurableFiles.forceDirectory(directory.resolve("new")));
    }

    /** The second address is mapped to nothing, so an error shows that the call has used it. */
    @Test
    void aMappingIsSyncedByItsOwnAddress() throws IOException {
        final Path file = Files.write(directory.resolve("file"), new byte[BYTES]);
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            final MappedByteBuffer mapping = channel.map(MapMode.READ_WRITE, 0, BYTES);
            mapping.put(7, (byte) 1);

            DurableFiles.forceMapping(channel,
                    new UnsafeBuffer(BufferUtil.address(mapping), BYTES));
            BufferUtil.free(mapping);
            assertThrows(IOException.class,
                    () -> DurableFiles.forceMapping(channel, new UnsafeBuffer(1L << 46, BYTES)));
        }
        assertEquals(1, Files.readAllBytes(file)[7]);
    }

    @Test
    void theNameOfAMappedFileCanBeUsedAgain() throws IOException {
        final Path file = Files.write(directory.resolve("file"), new byte[] {1});
        final MappedByteBuffer old;
        try (FileChannel channel = FileChannel.open(file, READ)) {
            old = channel.map(MapMode.READ_ONLY, 0, 1);
        }

        DurableFiles.unlink(file);
        assertFalse(Files.exists(file));
        Files.write(file, new byte[] {2});
        assertEquals(1, old.get(0));

        BufferUtil.free(old);
        DurableFiles.unlink(file);
        assertEquals(List.of(), files());
    }
}
