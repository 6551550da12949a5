package io.quorate.internal.files;

import io.quorate.JvmFlags;
import io.quorate.OsErrorClassifier;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/**
 * Completes the JDK's I/O errors. Those of an open file have a reason and no name, such as
 * "Input/output error". Several of those that open a file have a name and no reason.
 */
public final class FileErrorMessages {
    private static final String CHECK_DISK = "check the disk";

    /** Work on one file. */
    @FunctionalInterface
    public interface Action {
        /** Runs the file operation. */
        void run() throws IOException;
    }

    private FileErrorMessages() {
    }

    /** Runs an action, and adds the name of its file to an error that has none. */
    public static void on(final Path file, final Action action) throws IOException {
        try {
            action.run();
        } catch (final IOException e) {
            throw naming(file, e);
        }
    }

    /**
     * Returns {@code error} if it names a file; otherwise wraps it in an error that names
     * {@code file}.
     */
    public static IOException naming(final Path file, final IOException error) {
        if (error instanceof FileSystemException
                || String.valueOf(error.getMessage()).contains(file.toString())) {
            return error;
        }
        final IOException named = new FileSystemException(file.toString(), null, describe(error));
        named.initCause(error);
        return named;
    }

    /** Describes an error with its file, if it names one, and always with a reason. */
    public static String describe(final IOException error) {
        if (error instanceof FileSystemException ofFile && ofFile.getReason() == null) {
            return ofFile.getMessage() + ": " + reasonOf(ofFile);
        }
        return error.getMessage() == null ? error.getClass().getSimpleName() : error.getMessage();
    }

    /** Says what to do about an error, and names the disk only if that may be the cause. */
    public static String remedy(final Throwable error) {
        if (OsErrorClassifier.isDiskFull(error)) {
            return "the disk is full: free some disk space";
        } else if (error instanceof AccessDeniedException) {
            return "check the owner and the permissions";
        } else if (error instanceof OutOfMemoryError
                || error.getCause() instanceof OutOfMemoryError) {
            return "give the process more memory, or more mappings (vm.max_map_count)";
        } else if (error instanceof NoSuchFileException) {
            return "make sure that no other program deletes or moves the member's files";
        } else if (isOfJvm(error)) {
            return "the JVM has caused this error: check the class path, and start java with "
                    + String.join(" ", JvmFlags.list());
        } else if (OsErrorClassifier.isOutOfFiles(error)) {
            return "raise the limit of open files (ulimit -n, or LimitNOFILE for systemd)";
        }
        return CHECK_DISK;
    }

    /** Of the JVM's own errors, only a fault in a mapping can come from a disk. */
    private static boolean isOfJvm(final Throwable error) {
        return error != null && (error instanceof Error && !(error instanceof InternalError)
                || error instanceof UnsupportedOperationException || isOfJvm(error.getCause()));
    }

    /** Whether no other cause of an error is known than a failing disk. */
    public static boolean mayBeOfDisk(final Throwable error) {
        return remedy(error).equals(CHECK_DISK);
    }

    private static String reasonOf(final FileSystemException error) {
        return switch (error) {
            case AccessDeniedException _ -> "Permission denied";
            case NoSuchFileException _ -> "No such file or directory";
            case FileAlreadyExistsException _ -> "File exists";
            case NotDirectoryException _ -> "Not a directory";
            case DirectoryNotEmptyException _ -> "Directory not empty";
            default -> error.getClass().getSimpleName();
        };
    }
}
