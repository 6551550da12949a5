package io.quorate.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("EnumOrdinal")
class CountersFileTest {
    @Test
    void nobodyReadsAFileToWhichCountersAreStillAdded(@TempDir final Path directory)
            throws IOException {
        final CountersFile file = CountersFile.create(directory, 2);
        final CountersManager manager = file.manager();
        manager.allocate("first");
        assertThrows(ConfigException.class, () -> CountersFile.read(directory));
        manager.allocate("second");
        assertThrows(ConfigException.class, () -> CountersFile.read(directory));
        file.complete();
        final List<String> labels = new ArrayList<>();
        CountersFile.read(directory).forEach((place, label) -> labels.add(label));
        assertEquals(List.of("first", "second"), labels);
    }

    /** Its length was asked for while it was written, its head was read once it was complete. */
    @Test
    void nobodyReadsAFileOfWhichHeHasMappedAPartOnly(@TempDir final Path directory)
            throws IOException {
        CountersFile.create(directory, 2).complete();
        final Path path = directory.resolve("counters.dat");
        final byte[] whole = Files.readAllBytes(path);
        Files.write(path, Arrays.copyOf(whole, whole.length - 1));
        assertThrows(ConfigException.class, () -> CountersFile.read(directory));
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
            assertEquals(7, NodeCounters.read(place).getCounterValue(NodeCounter.TERM.ordinal()));
            counters.values().set(NodeCounter.TERM, 8);
            counters.publish();
            assertEquals(8, NodeCounters.read(place).getCounterValue(NodeCounter.TERM.ordinal()));
        }
    }

    private static boolean isReadable(final Path directory) {
        try {
            NodeCounters.read(directory);
            return true;
        } catch (final ConfigException e) {
            return false;                    // it is being made
        }
    }

    @Test
    void aNewerFormatIsRefusedAsNewer(@TempDir final Path directory) throws IOException {
        CountersFile.create(directory, 2).complete();
        final Path path = directory.resolve("counters.dat");
        final byte[] bytes = Files.readAllBytes(path);
        bytes[4]++;
        Files.write(path, bytes);
        assertTrue(assertThrows(ConfigException.class, () -> CountersFile.read(directory))
                .getMessage().contains("newer version of Quorate"));
    }
}
