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
 *
 * <p>To commit later or on another thread, collect your own changes, the changed records and the
 * head into one batch during {@code onCheckpoint}. Commit the batches in the order in which you
 * collected them. If a commit fails, you have three options:
 * <ul>
 * <li>Throw an exception from {@code onCheckpoint}. The member stops, and resumes from the last
 *     successful commit when it is restarted.
 * <li>Retry the same batch.
 * <li>Keep your own uncommitted changes for the next checkpoint. Call
 *     {@link NodeState#writeAllRecords} there, because the changed records of the failed commit are
 *     lost.
 * </ul>
 *
 * <p>Each member can switch between records and one value on its own. The first checkpoint with
 * records writes all of them in one call. To switch back, commit one checkpoint with {@code write};
 * the records are then ignored. Do that before you go back to a build of Quorate that does not know
 * this interface.
 *
 * <p>To track changes, the member uses about 100 bytes of heap for each record. With locks, it also
 * keeps a copy of each key of their store. Neither counts towards {@code max-state}.
 */
public interface IncrementalStateMachine extends PersistentStateMachine {
    /**
     * Passes the key and value of each committed record to {@code records}, in any order. Called
     * once at most, after {@link #committedState} has returned a head.
     */
    void committedRecords(BiConsumer<Long, byte[]> records);
}
