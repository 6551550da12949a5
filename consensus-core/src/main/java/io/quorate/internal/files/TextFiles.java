package io.quorate.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text files that users write, such as settings and lists of keys. */
public final class TextFiles {
    private static final int BYTES_MAX = 1 << 20;
    /** What the decoder makes of wrong bytes, and what UTF-16 is full of. */
    private static final Pattern NO_TEXT = Pattern.compile("[\\x{FFFD}\\x00]");

    private TextFiles() {
    }

    /**
     * Reads a file in UTF-8 of up to 1 MiB, without byte-order marks.
     *
     * @throws IOException whose message names the file, the cause and the remedy
     */
    public static String read(final Path file) throws IOException {
        return requireText(file, readLeniently(file));
    }

    /** Like {@link #read}, but leaves the check of {@link #requireText} to the caller. */
    public static String readLeniently(final Path file) throws IOException {
        final byte[] bytes = head(file);
        if (bytes.length > BYTES_MAX) {
            throw new IOException(file + " is larger than 1 MiB, which is the limit for a text"
                    + " file; check that it is the file that you mean");
        }
        return new String(bytes, UTF_8).replace("\uFEFF", "");
    }

    /** Returns what was read from that file; throws unless it was text in UTF-8. */
    public static String requireText(final Path file, final String text) throws IOException {
        final Matcher wrong = NO_TEXT.matcher(text);
        if (wrong.find()) {
            throw new IOException(file + ": line " + text.substring(0, wrong.end()).lines().count()
                    + " is not UTF-8 text; save the file as UTF-8");
        }
        return text;
    }

    /** Reads at most one byte beyond the limit, because a pipe or a device reports no size. */
    private static byte[] head(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(BYTES_MAX + 1);
        } catch (final NoSuchFileException e) {
            throw new IOException(file + " does not exist; check the path", e);
        } catch (final AccessDeniedException e) {
            throw new IOException(file + " cannot be read (permission denied); give this user read"
                    + " access to it", e);
        } catch (final IOException e) {
            throw new IOException(file + " cannot be read (" + e.getMessage()
                    + "); give the path of a text file", e);
        }
    }
}
