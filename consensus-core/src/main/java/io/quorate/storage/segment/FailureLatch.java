package io.quorate.storage.segment;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;

/**
 * Remembers the first I/O error of a storage and rejects all later calls. A disk reports a lost
 * write only once and then continues as if nothing had happened, so the storage cannot be trusted
 * after that. Thread safe.
 */
final class FailureLatch {
    /** What an operator must know before the next start. */
    private static final String AFTER_IO_ERROR = ". After an I/O error with durability ="
            + " page-cache, the kernel may have dropped writes, so keep the directory, and follow"
            + " docs/operate/repair.md#damaged-data";

    private final String what;
    private final Durability durability;
    private volatile Throwable cause;

    /**
     * Starts without a failure.
     *
     * @param what name of the storage in messages
     */
    FailureLatch(final String what, final Durability durability) {
        this.what = what;
        this.durability = durability;
    }

    /** Says what to do about an error of a storage with that durability. */
    static String remedy(final Throwable error, final Durability durability) {
        return FileErrorMessages.remedy(error) + (durability == Durability.PAGE_CACHE
                && FileErrorMessages.mayBeOfDisk(error) ? AFTER_IO_ERROR : "");
    }

    boolean isSet() {
        return cause != null;
    }

    /** Throws if there was a failure. */
    void check() {
        if (cause != null) {
            throw exception();
        }
    }

    /**
     * Remembers {@code failure} if it is the first, and returns the exception to throw.
     *
     * @return the exception for the storage's user
     */
    StorageException set(final Throwable failure) {
        if (cause == null) {
            cause = failure;
        }
        return exception();
    }

    private StorageException exception() {
        if (OsErrorClassifier.isDiskFull(cause)) {
            return new StorageException("the disk is full: there is no space for " + what + " ("
                    + cause + "); free some disk space and start this member again", cause);
        }
        final String reason = (cause instanceof InternalError
                ? "cannot write a page of a mapped file, because the disk is full or faulty: " : "")
                + cause + (cause.getMessage() == null && cause.getCause() != null
                        ? ": " + cause.getCause() : "");
        return new StorageException(what + " failed (" + reason + "); " + remedy(cause, durability)
                + "; then start this member again", cause);
    }

    @Override
    public String toString() {
        return what + ": " + (cause == null ? "no failure" : cause);
    }
}
