package io.quorate.benchmarks.process;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.status.CountersReader;

/** Reads the counters that a process publishes for one Raft group, across its restarts. */
final class MemberCounters {
    private static final String FILE = "counters.dat";

    private final Path directory;
    private final Map<String, Integer> places = new HashMap<>();
    private CountersReader counters;                     // null until this life publishes some

    MemberCounters(final Path directory) {
        this.directory = directory;
    }

    /** Whether the process publishes counters. */
    boolean areThere() {
        if (counters == null && Files.exists(directory.resolve(FILE))) {
            try {
                counters = NodeCounters.read(directory);
                places.clear();
                counters.forEach((place, label) -> places.put(label, place));
            } catch (final ConfigException e) {
                counters = null;                         // it is being made
            }
        }
        return counters != null;
    }

    /** The value of a counter; 0 while none are published. */
    long get(final NodeCounter counter) {
        final Integer place = places.get(counter.label());
        return counters == null || place == null ? 0 : counters.getCounterValue(place);
    }

    /** Deletes the counters of a process that has ended. */
    void delete() {
        counters = null;
        try {
            Files.deleteIfExists(directory.resolve(FILE));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove the counters in " + directory, e);
        }
    }
}
