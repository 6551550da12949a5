package io.quorate.raft;

import io.quorate.Internal;
import io.quorate.port.Snapshot;

/** @deprecated use {@link SnapshotBlockReader} */
@Deprecated
@Internal
public final class SnapshotReader extends SnapshotBlockReader {
    public SnapshotReader(final Snapshot snapshot) {
        super(snapshot);
    }
}
