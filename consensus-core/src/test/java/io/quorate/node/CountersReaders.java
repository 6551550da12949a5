package io.quorate.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Reads counters files, and unmaps them after the test so that Windows can delete them. */
public final class CountersReaders implements AfterEachCallback {
    private final List<CountersReader> readers = new ArrayList<>();

    /** Calls {@link NodeCounters#read}. */
    public CountersReader read(final Path directory) {
        readers.add(NodeCounters.read(directory));
        return readers.getLast();
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        readers.forEach(reader -> BufferUtil.free(reader.valuesBuffer()));
    }
}
