package io.quorate.node.addresses;

import io.quorate.raft.Raft;

/**
 * How new the configuration of a log is. The index alone would not tell: an entry with a higher one
 * may be from an older term, and about to be truncated.
 *
 * @param lastTerm           the term of the log's last entry
 * @param configurationIndex the index of its newest configuration
 */
record ConfigurationRecency(long lastTerm, long configurationIndex) {
    static final ConfigurationRecency EMPTY = new ConfigurationRecency(0, 0);

    static ConfigurationRecency of(final Raft raft) {
        return new ConfigurationRecency(lastTermOf(raft), raft.configurationIndex());
    }

    static long lastTermOf(final Raft raft) {
        return raft.compaction().termAt(raft.lastIndex());
    }

    boolean isNewerThan(final ConfigurationRecency other) {
        return lastTerm != other.lastTerm ? lastTerm > other.lastTerm
                : configurationIndex > other.configurationIndex;
    }
}
