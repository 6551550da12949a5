package io.quorate;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells errors of the operating system apart in every language. The JDK's exceptions carry no error
 * number, only the C library's text for it, which is translated. Any thread.
 */
public final class OsErrorClassifier {
    /** For errors that do not come from this process's C library, and for hosts without devices. */
    private static final List<String> NO_ROOM_IN_ENGLISH =
            List.of("No space left", "quota exceeded", "not enough space");
    private static final Path FULL_DEVICE = Path.of("/dev/full");
    private static final Path NULL_DEVICE = Path.of("/dev/null");
    private static final int CAUSES_MAX = 16;

    private static volatile String noSpaceText;          // null until it is known

    /** A write has failed for lack of room, whatever the text of its cause says. */
    public static final class NoRoomException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Keeps the text of the cause. */
        public NoRoomException(final IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private OsErrorClassifier() {
    }

    /** Whether an error, or a cause of it, means that a disk is full or a quota is used up. */
    public static boolean isDiskFull(final Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof NoRoomException
                    || saysNoRoom(String.valueOf(cause.getMessage()))) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean saysNoRoom(final String text) {
        if (noSpaceText == null) {
            noSpaceText = provokeNoSpace();
        }
        final String translated = noSpaceText;
        return translated != null && text.contains(translated)
                || NO_ROOM_IN_ENGLISH.stream().anyMatch(text::contains);
    }

    /**
     * Writes to /dev/full to learn this process's text for ENOSPC; null if that is not possible.
     */
    private static String provokeNoSpace() {
        if (!Files.exists(FULL_DEVICE)) {
            return null;
        }
        try (OutputStream device = new FileOutputStream(FULL_DEVICE.toFile())) {
            device.write(0);
            return null;
        } catch (final FileNotFoundException notOpened) {
            return null;
        } catch (final IOException e) {
            return e.getMessage();
        }
    }

    /**
     * Returns whether a recent error means that this process has run out of file descriptors.
     * Unless the message says so in English, it finds out by trying to open a file.
     */
    public static boolean isOutOfFiles(final Throwable error) {
        return String.valueOf(error.getMessage()).contains("Too many open files")
                || !canOpenAFile();
    }

    private static boolean canOpenAFile() {
        try {
            new FileInputStream(NULL_DEVICE.toFile()).close();
            return true;
        } catch (final IOException e) {
            return !Files.isReadable(NULL_DEVICE);
        }
    }
}
