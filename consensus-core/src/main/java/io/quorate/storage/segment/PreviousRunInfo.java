package io.quorate.storage.segment;

/**
 * What the hard state and the snapshots tell recovery about the run that wrote the log last.
 *
 * @param hasUsedFiles whether segments may hold the bytes of earlier ones, as from format 2 on
 * @param mayHaveLostWrites false if the log was closed, or if its page cache is still there
 * @param keptIndex the log itself, not a snapshot, held the entries up to here durably; or 0
 * @param endIndex the log's last entry if it was closed; otherwise {@link Long#MAX_VALUE}
 * @param snapshotIndex the last entry of the newest intact snapshot; 0 if there is none
 * @param snapshotTerm the term of that entry
 */
record PreviousRunInfo(boolean hasUsedFiles, boolean mayHaveLostWrites, long keptIndex,
        long endIndex, long snapshotIndex, long snapshotTerm) {
}
