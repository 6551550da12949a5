package io.quorate.backup;

/** Learns how far the work on a back-up is. It is called often, on a thread of that work. */
@FunctionalInterface
public interface BackupProgress {
    /**
     * Receives the name of the current step, and its progress in bytes.
     *
     * @param step       in words, such as "shard 2: fetching"
     * @param doneBytes  how much of it is done
     * @param totalBytes how much there is; 0 if that is not known
     */
    void onProgress(String step, long doneBytes, long totalBytes);

    /** Receives what the operator must know before going on. By default it is logged. */
    default void onWarning(final String warning) {
        System.getLogger("io.quorate.backup").log(System.Logger.Level.WARNING, warning);
    }
}
