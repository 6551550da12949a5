package io.quorate.port;

/**
 * Writes to a disk now and then to learn whether it still responds, even while the log has nothing
 * to write. Owned by one thread, which never waits for the disk.
 */
public interface DiskProbe extends AutoCloseable {
    /** Probes nothing. */
    DiskProbe NONE = new DiskProbe() {
        @Override
        public long intervalNs() {
            return 0;
        }

        @Override
        public long waitedNs() {
            return 0;
        }

        @Override
        public void close() {
            // there is nothing to close
        }
    };

    /** Nanoseconds from one answer of the disk to the next probe; 0 if there are no probes. */
    long intervalNs();

    /**
     * For how long the current probe has been waiting for the disk, in nanoseconds; 0 if none is.
     * An I/O error does not count as an answer. Never waits and allocates nothing.
     */
    long waitedNs();

    /** Ends the probes, without waiting for a disk that does not respond. Idempotent. */
    @Override
    void close();
}
