package io.quorate.storage.segment;

/**
 * Records durably how far the log goes, once for each segment. After a power failure, the {@link
 * LogEndFile} may know less. Called by the log's thread.
 */
interface LogEndRecorder {
    /** Returns the segment number up to which all were synced when the log was opened. */
    int syncedSegment();

    /** The highest number of a segment that an earlier run wrote to, even if it is gone. */
    int highestSegment();

    /**
     * Whether it is durably recorded that the log may have batches of format 2 and reused files.
     * Once true, it stays true. Any thread may call it.
     */
    boolean isFormat2();

    /**
     * Called when the log starts to write to a new segment, and with {@code fsync} again when that
     * segment's first entry is committed and durable.
     *
     * @param number the segment's number
     * @param keptIndex the last entry that is both committed and durable; no later log may end
     *                  before it
     */
    void onSegment(int number, long keptIndex);

    /**
     * Durably lowers the kept index, before a new history replaces committed entries. Waits for the
     * disk.
     */
    void onCommittedCut(long keptIndex);

    /** Called before files that were left to the page cache are synced, or after that failed. */
    void onSyncing(long endIndex, long endTerm);

    /**
     * Called when the log is closed and all of it is on the disk.
     *
     * @param newestSegment the number of the newest segment with a batch; 0 if there is none
     * @param endIndex the last entry
     */
    void onLogSynced(int newestSegment, long endIndex);
}
