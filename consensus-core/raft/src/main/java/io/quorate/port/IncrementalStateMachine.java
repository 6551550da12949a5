package io.quorate.port;

import java.util.function.BiConsumer;

/**
 * Optional: a {@link PersistentStateMachine} that stores the node's state as keyed records, so that
 * a checkpoint costs only what has changed. In {@link #onCheckpoint} it calls
 * {@link NodeState#writeChanges} instead of {@link NodeState#write}, and commits the changes, the
 * head and its own data in one transaction.
 *
 * <p>The head takes the place of the whole node state, so a store that was written with
 * {@code write} opens as it is. The head has a checksum of all records. The node refuses to start
 * if a record is missing, outdated or damaged.
 */
public interface IncrementalStateMachine extends PersistentStateMachine {
    /**
     * Passes the key and value of each committed record to {@code records}, in any order. Called
     * once at most, after {@link #committedState} has returned a head.
     */
    void committedRecords(BiConsumer<Long, byte[]> records);
}
