package io.quorate.port;

/**
 * A node's open storage: log, hard state and snapshots of one identity. Owned by the node's thread.
 *
 * @param log the log entries
 * @param votes the hard state: term and vote
 * @param snapshots the snapshots, which cover entries that the log has purged
 */
public record Storage(LogStorage log, VoteStore votes, SnapshotStore snapshots)
        implements
            AutoCloseable {
    @Override
    public void close() {
        try (votes; log; snapshots) {
            // closes snapshots, log and votes in this order, even if one of them throws
        }
    }
}
