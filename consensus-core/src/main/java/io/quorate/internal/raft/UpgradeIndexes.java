package io.quorate.internal.raft;

import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.wire.Message;
import java.util.Arrays;

/** Remembers at which entry of a log each wire version begins. */
final class UpgradeIndexes {
    private static final long NONE = Long.MAX_VALUE;

    private final long[] indexes = new long[Message.NEWEST_VERSION + 1];     // by version

    UpgradeIndexes() {
        Arrays.fill(indexes, UpgradeEntry.FIRST_VERSION, indexes.length, NONE);
    }

    /** Notes that all versions up to {@code version} begin at that entry, or earlier. */
    void note(final int version, final long index) {
        for (int each = UpgradeEntry.FIRST_VERSION; each <= version; each++) {
            indexes[each] = indexes[each] == NONE ? index : indexes[each];
        }
    }

    void truncateFrom(final long index) {
        for (int each = UpgradeEntry.FIRST_VERSION; each < indexes.length; each++) {
            indexes[each] = indexes[each] < index ? indexes[each] : NONE;
        }
    }

    /** The entry at which a version begins; {@link Long#MAX_VALUE} if the log has none. */
    long indexOf(final int version) {
        return indexes[version];
    }

    /** The newest version that has begun at or before that entry. */
    int versionAt(final long index) {
        int version = Message.NEWEST_VERSION;
        while (indexes[version] > index) {
            version--;
        }
        return version;
    }
}
