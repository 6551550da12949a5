package io.quorate.storage.segment;

/**
 * What the hard state tells recovery about the run that wrote the log last.
 *
 * @param hasUsedFiles whether segments may hold the bytes of earlier ones, as from format 2 on
 * @param mayHaveLostPower false if the log was closed, or if the host has not restarted since
 * @param keptIndex the log itself, not a snapshot, held the entries up to here durably; or 0
 */
record PreviousRunInfo(boolean hasUsedFiles, boolean mayHaveLostPower, long keptIndex) {
}
