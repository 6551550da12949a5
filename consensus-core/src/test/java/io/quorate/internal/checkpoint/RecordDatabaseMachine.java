package io.quorate.internal.checkpoint;

import io.quorate.port.IncrementalStateMachine;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;

/** A state machine that keeps the node state in a {@link RecordDatabase}. */
public interface RecordDatabaseMachine extends IncrementalStateMachine {
    RecordDatabase database();

    @Override
    default DirectBuffer committedState() {
        return database().committedState();
    }

    @Override
    default void committedRecords(final BiConsumer<Long, byte[]> records) {
        database().records.forEach(records);
    }
}
