package io.quorate.backup;

import java.time.Instant;
import java.util.List;

/**
 * What a back-up holds.
 *
 * @param time   when it began, by the clock of the host that saved it; it has all commands that
 *               were acknowledged before
 * @param shards one for each shard, in their order; one for a cluster without shards
 */
public record BackupInfo(Instant time, List<Shard> shards) {

    /**
     * The snapshot of one shard.
     *
     * @param lastIndex the last entry that it covers
     * @param lastTerm  the term of that entry
     * @param bytes     its length
     * @param version   the version of Quorate that it came from
     */
    public record Shard(long lastIndex, long lastTerm, long bytes, String version) {
    }

    /** Copies the list. */
    public BackupInfo {
        shards = List.copyOf(shards);
    }

    /** The length of all snapshots. */
    public long bytes() {
        return shards.stream().mapToLong(Shard::bytes).sum();
    }
}
