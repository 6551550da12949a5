package io.quorate.locks;

import io.quorate.golden.IncrementalDatabase;
import java.io.IOException;
import java.nio.file.Path;

/** Runs {@link LocksWriter} on a database of records, which its first release could not compile. */
final class IncrementalLocksWriter {
    private IncrementalLocksWriter() {
    }

    /** Takes a name and a folder. */
    public static void main(final String[] arguments) throws IOException {
        final Path folder = Path.of(arguments[1]);
        LocksWriter.write(arguments[0], folder, new IncrementalDatabase(folder));
    }
}
