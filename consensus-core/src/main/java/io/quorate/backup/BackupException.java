package io.quorate.backup;

/** A back-up was not saved, read or restored. The message says why, and what to do. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BackupException(final String sentence) {
        super(sentence);
    }

    BackupException(final String sentence, final Throwable cause) {
        super(sentence, cause);
    }
}
