package io.quorate.internal.checkpoint;

import java.util.List;

/**
 * A part of the replicated state that is stored as keyed records. A wrapper that adds state of its
 * own to a state machine offers this as an {@link io.quorate.port.StateMachine#ability ability}.
 */
public interface RecordOwner {
    /** Returns its sets of records, in the order of their kinds. */
    List<RecordSet<?>> recordSets();

    /** Called before records are written, to report changes that it finds by comparison. */
    default void beforeRecordsWritten() {
    }

    /** Called after records were written. From now on it must report each change. */
    default void onRecordsWritten() {
    }

    /** Called once all records are restored. */
    default void onRecordsRestored() {
    }
}
