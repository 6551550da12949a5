package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.node.ConfigException;
import io.quorate.node.CountersReaders;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("EnumOrdinal")
class CountersFileTest {
    @RegisterExtension
    private final CountersReaders readers = new CountersReaders();
    private final List<CountersFile> files = new ArrayList<>();

    private CountersFile create(final Path directory) throws IOException {
        files.add(CountersFile.create(directory, 2));
        return files.getLast();
    }

    @AfterEach
    void closeFiles() {
        files.forEach(file -> CloseHelper.close(file.copier()));
    }

    @Test
    void nobodyReadsAFileToWhichCountersAreStillAdded(@TempDir final Path directory)
            throws IOException {
        final CountersFile file = create(directory);
        final CountersManager manager = file.manager();
        manager.allocate("first");
        assertThrows(ConfigException.class, () -> readers.read(directory));
        manager.allocate("second");
        assertThrows(ConfigException.class, () -> readers.read(directory));
        file.complete();
        final List<String> labels = new ArrayList<>();
        readers.read(directory).forEach((place, label) -> labels.add(label));
        assertEquals(List.of("first", "second"), labels);
    }

    /** Its length was asked for while it was written, its head was read once it was complete. */
    @Test
    void nobodyReadsAFileOfWhichHeHasMappedAPartOnly(@TempDir final Path directory)
            throws IOException {
        create(directory).complete();
        final Path path = directory.resolve("counters.dat");
        final byte[] whole = Files.readAllBytes(path);
        Files.write(path, Arrays.copyOf(whole, whole.length - 1));
        assertThrows(ConfigException.class, () -> readers.read(directory));
    }

    @Test
    void countersAreInMemoryUntilTheirFileCanBeMade(@TempDir final Path directory)
            throws IOException {
        final Path place = Files.writeString(directory.resolve("place"), "no directory");
        try (NodeCounters counters = NodeCounters.of(place)) {
            counters.values().set(NodeCounter.TERM, 7);
            counters.publish();
            assertEquals(7, counters.get(NodeCounter.TERM));
            Files.delete(place);
            Await.until("a file", () -> {
                counters.publish();
                return Files.exists(place.resolve("counters.dat")) && isReadable(place);
            });
            assertEquals(7, readers.read(place).getCounterValue(NodeCounter.TERM.ordinal()));
            counters.values().set(NodeCounter.TERM, 8);
            counters.publish();
            final CountersReader reader = readers.read(place);
            Await.until("the new term",
                    () -> reader.getCounterValue(NodeCounter.TERM.ordinal()) == 8);
        }
    }

    private boolean isReadable(final Path directory) {
        try {
            readers.read(directory);
            return true;
        } catch (final ConfigException e) {
            return false;                    // it is being made
        }
    }

    @Test
    void aNewerFormatIsRefusedAsNewer(@TempDir final Path directory) throws IOException {
        create(directory).complete();
        final Path path = directory.resolve("counters.dat");
        final byte[] bytes = Files.readAllBytes(path);
        bytes[4]++;
        Files.write(path, bytes);
        assertTrue(assertThrows(ConfigException.class, () -> readers.read(directory))
                .getMessage().contains("newer version of Quorate"));
    }
}
