package io.quorate.storage.segment;

import io.quorate.port.LogStorage;

/** Tells the logs that sync real files from those in memory. */
public final class RealFiles {
    private RealFiles() {
    }

    public static boolean areBehind(final LogStorage log) {
        return log instanceof SegmentedLog && log.durableIndex() < log.lastIndex();
    }
}
