package io.quorate.storage.segment;

import io.quorate.Await;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import java.io.IOException;
import java.util.Map;
import java.util.Random;

/**
 * Uses an open storage as a member does, and notes its {@link Promises}. It holds the volume's
 * monitor while it stores to a mapping or notes a promise, so that no accident falls in between.
 */
final class RandomWorkload {
    private final TestHost host;
    private final Storage storage;
    private final LogStorage log;
    private final Durability durability;
    private final Promises promises;
    private final Random random;
    /** For each entry that was ever appended, the term of the one before. */
    private final Map<TestEntry, Long> termsBefore;

    RandomWorkload(final TestHost host, final Storage storage, final Durability durability,
            final Promises promises, final Map<TestEntry, Long> termsBefore, final long seed) {
        this.host = host;
        this.storage = storage;
        this.durability = durability;
        this.promises = promises;
        this.termsBefore = termsBefore;
        log = storage.log();
        random = new Random(seed);
    }

    /** Begins a term that no entry has had, even one that was lost. */
    void beginTerm() {
        final long highest = termsBefore.keySet().stream().mapToLong(TestEntry::term)
                .reduce(storage.votes().term(), Math::max);
        final long term = highest + (random.nextInt(4) == 0 ? 1 + random.nextInt(1_500) : 1);
        storage.votes().store(term, VoteStore.NOBODY, 0);
        Await.until("a durable term", storage.votes()::isDurable);
        note(() -> promises.term = term);
    }

    /** Does one thing, and waits until it is durable. */
    void step() throws IOException {
        Await.until("the next segment", log::isReadyToReset);
        switch (random.nextInt(20)) {
            case 0 -> beginTerm();
            case 1 -> upgrade();
            case 2 -> truncate();
            case 3 -> install();
            case 4 -> writeBack();
            case 5, 6, 7 -> snapshot();
            case 8 -> appendSynced();
            default -> append();
        }
        acknowledge();
    }

    /** Appends entries, and perhaps replaces some, so that their loss brings the old ones back. */
    void endWithEntries(final boolean areReplaced) {
        Await.until("the next segment", log::isReadyToReset);
        append();
        acknowledge();
        if (areReplaced) {
            Await.until("the next segment", log::isReadyToReset);
            truncate();
            acknowledge();
        }
    }

    private void acknowledge() {
        Await.until("durable entries", () -> log.durableIndex() == log.lastIndex());
        note(() -> {
            commit(promises.committedIndex);
            promises.acknowledged = last();
            promises.synced = durability == Durability.FSYNC ? last() : promises.synced;
        });
    }

    private void note(final Runnable change) {
        synchronized (host.volume()) {
            change.run();
        }
    }

    private TestEntry last() {
        return TestEntry.in(log, log.lastIndex());
    }

    private long between(final long lowest, final long highest) {
        return lowest + random.nextInt((int) (highest - lowest + 1));
    }

    /** Appends batches that fill less than a segment, so that the log never waits for one. */
    private void append() {
        final int longest = log.maxPayloadLength();
        final boolean areAlike = random.nextBoolean();   // old frames then lie where new ones do
        note(() -> {
            for (int count = 1 + random.nextInt(6); count > 0; count--) {
                final TestEntry entry = new TestEntry(log.lastIndex() + 1, storage.votes().term());
                termsBefore.put(entry, last().term());
                entry.appendTo(log, areAlike ? longest / 2 - 72
                        : (int) between(TestEntry.MARK_LENGTH, longest));
                if (count == 1 || random.nextBoolean()) {
                    log.endBatch();
                }
            }
            commit(between(promises.committedIndex, log.lastIndex()));
        });
    }

    /** Appends what a power failure must not take, such as a change of members. */
    private void appendSynced() {
        final TestEntry change = new TestEntry(log.lastIndex() + 1, storage.votes().term());
        log.requireSync(change.index());
        append();
        Await.until("the synced entry", () -> log.durableIndex() >= change.index());
        note(() -> promises.synced = change);
    }

    private void commit(final long index) {
        promises.committedIndex = Math.max(index, promises.committedIndex);
        log.noteCommitted(promises.committedIndex);
    }

    private void upgrade() {
        final int wireVersion = 5 + random.nextInt(2);
        Await.until("the mark", () -> storage.votes().markUpgraded(wireVersion));
        note(() -> promises.hardStateVersion =
                Math.max(HardState.versionFor(wireVersion), promises.hardStateVersion));
    }

    private void truncate() {
        if (log.lastIndex() > promises.committedIndex) {
            beginTerm();
            final long kept = between(promises.committedIndex, log.lastIndex() - 1);
            note(() -> {
                promises.releaseAfter(TestEntry.in(log, kept));
                log.truncateFrom(kept + 1);
            });
            append();
        }
    }

    private void snapshot() {
        final long older = TestEntry.of(storage.snapshots().newest()).index();
        if (log.lastIndex() > older) {
            final TestEntry last = TestEntry.in(log, between(older + 1, log.lastIndex()));
            final TestEntry covered = TestEntry.in(log, between(older + 1, last.index()));
            note(() -> {
                commit(last.index());
                promises.snapshotIndex = last.index();
            });
            last.snapshotIn(storage);
            note(() -> {
                promises.covered = covered;
                promises.synced = promises.synced.index() < last.index() ? last : promises.synced;
            });
            log.purgeTo(random.nextBoolean() ? last.index() : between(0, last.index()));
        }
    }

    /** Replaces the log by a snapshot of a later leader, or restores a backup into an empty one. */
    private void install() {
        beginTerm();
        final TestEntry last = new TestEntry(
                between(promises.committedIndex + 1, log.lastIndex() + 20), storage.votes().term());
        note(() -> {
            promises.releaseAfter(TestEntry.in(log, promises.committedIndex));
            promises.covered = null;
            termsBefore.put(last, 0L);
        });
        last.snapshotIn(storage);
        note(() -> {
            promises.acknowledged = last;
            promises.synced = last;
        });
        note(() -> {
            log.resetTo(last.index(), last.term());
            commit(last.index());
        });
    }

    private void writeBack() throws IOException {
        host.volume().writeBack();
        note(() -> promises.synced = last());
    }
}
