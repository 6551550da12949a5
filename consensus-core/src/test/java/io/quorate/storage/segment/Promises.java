package io.quorate.storage.segment;

/** What a storage has promised so far, and so must keep in an accident. */
final class Promises {
    /** The last entry that was reported as durable. */
    TestEntry acknowledged = TestEntry.NONE;
    /** The last entry that is on the disk; not even {@code recover} may lose it. */
    TestEntry synced = TestEntry.NONE;
    /** An entry that a durable snapshot covers, so that its damage must cost nothing; or null. */
    TestEntry covered;
    /** The last entry of the newest snapshot that was begun. */
    long snapshotIndex;
    long committedIndex;
    long term;
    long lossTerm;
    int hardStateVersion;
    /** Whether a run with {@code page-cache} may have begun and not ended. */
    boolean needsPageCache;
    /** Whether something has happened that may be a reason to refuse the directory. */
    boolean mayRefuse;
    /** Whether a byte was damaged that may be needed. */
    boolean isDamaged;
    /** Whether a copy of the hard state was damaged, which the next start repairs. */
    boolean hasOneHardState;

    Promises copy() {
        final Promises copy = new Promises();
        copy.acknowledged = acknowledged;
        copy.synced = synced;
        copy.covered = covered;
        copy.snapshotIndex = snapshotIndex;
        copy.committedIndex = committedIndex;
        copy.term = term;
        copy.lossTerm = lossTerm;
        copy.hardStateVersion = hardStateVersion;
        copy.needsPageCache = needsPageCache;
        copy.mayRefuse = mayRefuse;
        copy.isDamaged = isDamaged;
        copy.hasOneHardState = hasOneHardState;
        return copy;
    }

    /** Takes back the promises for all entries after {@code last}, which Raft may replace. */
    void releaseAfter(final TestEntry last) {
        acknowledged = acknowledged.orEarlier(last);
        synced = synced.orEarlier(last);
    }
}
