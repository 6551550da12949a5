package io.quorate.internal.raft;

/**
 * Counts the damaged entries and snapshots that a member has received and dropped, and remembers
 * the last. Recording allocates nothing, because a bad link may damage many messages.
 */
public final class ReceivedDamage {
    /** What was damaged. */
    enum Kind {
        /** Entries, whose checksums cover the leader's disk and the link alike. */
        ENTRIES,
        /** A chunk of a snapshot, whose checksum covers only the link. */
        CHUNK,
        /** A snapshot whose chunks all arrived as they were sent. */
        SNAPSHOT
    }

    private final RaftState state;
    private long count;
    private Kind kind = Kind.ENTRIES;
    private int senderId;
    private long index;
    private long receivedNs;

    ReceivedDamage(final RaftState state) {
        this.state = state;
    }

    /** Records damage in the entry at {@code itsIndex}, or in the snapshot that ends there. */
    void record(final Kind itsKind, final int itsSenderId, final long itsIndex) {
        state.malformed++;
        count++;
        kind = itsKind;
        senderId = itsSenderId;
        index = itsIndex;
        receivedNs = state.nowNs();
    }

    /** How often damage was received. */
    public long count() {
        return count;
    }

    /** Whether damage was received within the last {@code ns} nanoseconds. */
    public boolean isWithin(final long ns) {
        return count > 0 && state.nowNs() - receivedNs < ns;
    }

    /** Describes the last damage, and where to look for its cause. Allocates. */
    public String describeLast() {
        final String from = " from member " + senderId;
        return switch (kind) {
            case ENTRIES -> "entry " + index + from + " arrived damaged; check that member's disk"
                    + " if it logs damage to this entry, and otherwise check the network";
            case CHUNK -> "a part of the snapshot of entry " + index + from + " was damaged in"
                    + " transit; check the network";
            case SNAPSHOT -> "the snapshot of entry " + index + from + " was damaged before it"
                    + " was sent; check that member's disk";
        };
    }
}
