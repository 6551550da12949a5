package io.quorate.golden;

import io.quorate.port.IncrementalStateMachine;
import io.quorate.port.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.BiConsumer;

/** A {@link WholeDatabase} that keeps the node state as a head and records. */
public final class IncrementalDatabase extends WholeDatabase
        implements
            IncrementalStateMachine,
            NodeState.Changes {
    private static final String RECORD = "record.";

    /** Opens the database in that folder, or creates it. */
    public IncrementalDatabase(final Path folder) {
        super(folder);
    }

    @Override
    String write(final NodeState state) {
        return HexFormat.of().formatHex(state.writeChanges(this));
    }

    @Override
    public void put(final long key, final byte[] value) {
        rows.setProperty(RECORD + key, HexFormat.of().formatHex(value));
    }

    @Override
    public void remove(final long key) {
        rows.remove(RECORD + key);
    }

    @Override
    public void clear() {
        rows.keySet().removeIf(name -> name.toString().startsWith(RECORD));
    }

    @Override
    public void committedRecords(final BiConsumer<Long, byte[]> records) {
        for (final String name : rows.stringPropertyNames()) {
            if (name.startsWith(RECORD)) {
                records.accept(Long.valueOf(name.substring(RECORD.length())),
                        HexFormat.of().parseHex(rows.getProperty(name)));
            }
        }
    }

    /** Takes a name and a folder. */
    public static void main(final String[] arguments) throws IOException {
        final Path folder = Path.of(arguments[1]);
        new IncrementalDatabase(folder).fill(folder);
    }
}
