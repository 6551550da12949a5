package io.quorate.internal.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A set of records does work only for items that have changed. */
class RecordSetTest {
    private final RecordDatabase database = new RecordDatabase();
    private final List<String> encoded = new ArrayList<>();
    private int scans;
    private final RecordSet<String> set = new RecordSet<>(RecordKind.LOCK_QUEUE, visitor -> {
        scans++;
        List.of("a", "b", "c").forEach(visitor);
    }, item -> {
        encoded.add(item);
        return new byte[1];
    }, record -> "");

    @Test
    void aChangedItemIsEncodedOnceAndTheOthersAreNotVisited() {
        set.write(database);
        set.onChanged("b");
        set.onChanged("b");

        set.write(database);
        set.write(database);

        assertEquals(List.of("a", "b", "c", "b"), encoded);
        assertEquals(1, scans);
    }

    @Test
    void anItemThatComesAndGoesBetweenTwoCheckpointsIsNeverWritten() {
        set.write(database);
        final long before = database.writtenBytes;
        set.onChanged("d");
        set.onRemoved("d");

        set.write(database);

        assertEquals(before, database.writtenBytes);
    }
}
