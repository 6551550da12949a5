package io.quorate.port;

import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What a node must find again beside the state of a {@link PersistentStateMachine}: the last entry
 * that was applied, clients' sessions, and timers. It has some 100 bytes for each session and each
 * reply that is kept, and 16 for each timer.
 *
 * <p>{@link #write} gives all of it as one value. An {@link IncrementalStateMachine} can store it
 * as a short <em>head</em> and many <em>records</em> instead, and write only those that changed.
 */
@FunctionalInterface
public interface NodeState {
    /**
     * Adds changes of the node's records to the store's transaction, in the order of the calls.
     * Keys are positive, and mean something only to the store that was given them.
     */
    interface Changes {
        /** Adds or replaces a record. The store may keep the array. */
        void put(long key, byte[] value);

        /** Removes a record. */
        void remove(long key);

        /** Removes all of the node's records, and none of the state machine's own data. */
        void clear();
    }

    /**
     * Writes the node's whole state and returns its length in bytes. The buffer must be able to
     * grow. The result needs no records.
     */
    int write(MutableDirectBuffer target, int offset);

    /**
     * Writes the records that have changed since they were last written, however many checkpoints
     * ago that was. The store may commit them later, or together with those of later calls, but it
     * must keep their order and drop none.
     *
     * <p>This acts as {@link #writeAllRecords} if the store has no head yet, after a snapshot was
     * restored, after {@link #write}, and after {@code changes} has thrown.
     *
     * @return the head. Commit it with the changes, and return it from
     *     {@link PersistentStateMachine#committedState}
     * @throws IllegalStateException outside {@code onCheckpoint}, or if the state machine is not an
     *     {@link IncrementalStateMachine}
     */
    default byte[] writeChanges(final Changes changes) {
        return writeAllRecords(changes);
    }

    /**
     * Clears the store's records and writes all of them again. Call it once in place of
     * {@link #writeChanges} if the store has dropped changes, as in a transaction that failed. By
     * default there are no records, and the head is the whole state.
     *
     * @return the head, as from {@link #writeChanges}
     */
    default byte[] writeAllRecords(final Changes changes) {
        changes.clear();
        final ExpandableArrayBuffer whole = new ExpandableArrayBuffer();
        final int length = write(whole, 0);
        return Arrays.copyOf(whole.byteArray(), length);
    }
}
