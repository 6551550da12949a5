package io.quorate.port;

/**
 * Storage cannot be opened, or can no longer be trusted. The message is one sentence for the user:
 * what is wrong, with which file, and what to do.
 */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isDamage;

    /** Creates an exception with a sentence for the user. */
    public StorageException(final String message) {
        this(false, message);
    }

    private StorageException(final boolean isDamage, final String message) {
        super(message);
        this.isDamage = isDamage;
    }

    /** Creates an exception with a sentence for the user, and its cause. */
    public StorageException(final String message, final Throwable cause) {
        super(message, cause);
        isDamage = false;
    }

    /** Creates the exception for a log or snapshot that is damaged, while the votes are intact. */
    public static StorageException ofDamage(final String message) {
        return new StorageException(true, message);
    }

    /** Whether the member has found damage that the other members may be able to repair. */
    public boolean isDamage() {
        return isDamage;
    }
}
