package io.quorate.internal.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.node.ConfigException;
import io.quorate.node.CountersReaders;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class CountersFileWriterTest {
    @RegisterExtension
    private final CountersReaders readers = new CountersReaders();

    @Test
    void readersSeeTheCompleteFileAndEachCopyButNoStore(@TempDir final Path directory)
            throws IOException {
        final CountersFile file = CountersFile.create(directory, 2, true);
        final AtomicCounter term = file.manager().newCounter("term");
        term.set(3);
        file.copier().copy();
        assertThrows(ConfigException.class, () -> readers.read(directory));

        file.complete();
        final CountersReader reader = readers.read(directory);
        assertEquals("term", reader.getCounterLabel(term.id()));
        term.set(4);
        assertEquals(3, reader.getCounterValue(term.id()));
        file.copier().copy();
        assertEquals(4, reader.getCounterValue(term.id()));
        term.set(5);
        file.copier().close();
        assertEquals(5, reader.getCounterValue(term.id()));
    }
}
