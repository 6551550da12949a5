package io.quorate.internal.checkpoint;

import io.quorate.port.NodeState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Writes and restores the keyed records of all tables of a node, under one checksum. */
public final class KeyedRecords {
    private final List<RecordOwner> owners;
    private final List<RecordSet<?>> sets;
    private boolean isTracking;

    public KeyedRecords(final List<RecordOwner> owners) {
        this.owners = List.copyOf(owners);
        sets = owners.stream().flatMap(owner -> owner.recordSets().stream()).toList();
    }

    /** Writes what the store lacks, and returns the checksum of all records that it then has. */
    public long write(final NodeState.Changes target) {
        if (!isTracking) {
            target.clear();
            isTracking = true;
        }
        try {
            owners.forEach(RecordOwner::beforeRecordsWritten);
            long checksum = 0;
            for (final RecordSet<?> set : sets) {
                set.write(target);
                checksum += set.checksum();
            }
            owners.forEach(RecordOwner::onRecordsWritten);
            return checksum;
        } catch (final Throwable e) {
            forget();                                    // the store has an unknown part of them
            throw e;
        }
    }

    /** Stops tracking changes, so that the next {@link #write} replaces all records. */
    public void forget() {
        if (isTracking) {
            isTracking = false;
            sets.forEach(RecordSet::forget);
        }
    }

    /**
     * Fills the empty tables from the store.
     *
     * @param store    visits the committed records
     * @param checksum what the last committed {@link #write} has returned
     * @throws IllegalStateException if the store has other records, or no table takes one of them
     */
    public void restore(final Consumer<BiConsumer<Long, byte[]>> store, final long checksum) {
        final SortedMap<Long, byte[]> records = read(store, checksum);
        sets.forEach(set -> set.restore(records));
        if (!records.isEmpty()) {
            throw new IllegalStateException("the state machine's store contains the records of a"
                    + " Coordinator; launch the member with Coordinator.around(...) as before");
        }
        sets.forEach(RecordSet::track);
        isTracking = true;
        owners.forEach(RecordOwner::onRecordsRestored);
    }

    private static SortedMap<Long, byte[]> read(final Consumer<BiConsumer<Long, byte[]>> store,
            final long checksum) {
        final SortedMap<Long, byte[]> records = new TreeMap<>();
        store.accept((key, value) -> records.put(key, value.clone()));
        if (checksum != records.entrySet().stream()
                .mapToLong(each -> RecordSet.checksumOf(each.getKey(), each.getValue())).sum()) {
            throw new IllegalStateException("the state machine's store has node records that do"
                    + " not match their head (" + records.size() + " were read); check that it"
                    + " commits every change from writeChanges in one transaction with the head,"
                    + " then empty the store to rebuild it");
        }
        return records;
    }
}
