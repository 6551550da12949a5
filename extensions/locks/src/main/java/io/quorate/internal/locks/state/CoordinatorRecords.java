package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.checkpoint.RecordSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Adds the coordinator's state to the node's keyed records. Each table tracks its own items. One
 * more record holds the counters of the {@link VersionSequence} and the {@link GracePeriod}.
 */
public final class CoordinatorRecords implements RecordOwner {
    private final CoordinatorTables tables;
    private final RecordSet<CoordinatorTables> counters;
    private byte[] writtenCounters;                      // null before the first checkpoint

    public CoordinatorRecords(final CoordinatorTables tables) {
        this.tables = tables;
        counters = DataRecords.setOf(RecordKind.COORDINATOR_COUNTERS,
                visitor -> visitor.accept(tables), CoordinatorRecords::writeCounters,
                this::restoreCounters);
    }

    @Override
    public List<RecordSet<?>> recordSets() {
        return List.of(counters, tables.keys.records, tables.sessions.records,
                tables.locks.queueRecords, tables.locks.claimRecords, tables.lifetimes.records,
                tables.feeds.feedRecords, tables.feeds.changeRecords);
    }

    @Override
    public void beforeRecordsWritten() {
        final byte[] present = DataRecords.encode(tables, CoordinatorRecords::writeCounters);
        if (!Arrays.equals(present, writtenCounters)) {
            writtenCounters = present;
            counters.onChanged(tables);
        }
    }

    @Override
    public void onRecordsWritten() {
        tables.listenIfNeeded();
    }

    @Override
    public void onRecordsRestored() {
        tables.listenIfNeeded();
    }

    private static void writeCounters(final CoordinatorTables tables, final DataOutput out)
            throws IOException {
        out.writeLong(tables.versions.last());
        out.writeLong(tables.versions.floorLead());
        tables.grace.write(out);
    }

    private CoordinatorTables restoreCounters(final DataInput in) throws IOException {
        tables.versions.restore(in.readLong(), in.readLong());
        tables.grace.read(in);
        return tables;
    }
}
