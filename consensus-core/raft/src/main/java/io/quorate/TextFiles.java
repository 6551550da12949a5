package io.quorate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the text files that users write, such as settings and lists of keys. */
@Internal
public final class TextFiles {
    private static final int BYTES_MAX = 1 << 20;

    private TextFiles() {
    }

    /**
     * Reads a file in UTF-8 of up to 1 MiB, without byte-order marks.
     *
     * @throws IOException whose message names the file, the cause and the remedy
     */
    public static String read(final Path file) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(head(file));
        if (bytes.remaining() > BYTES_MAX) {
            throw new IOException(file + " is larger than 1 MiB, which is the limit for a text"
                    + " file; check that it is the file that you mean");
        }
        final CharBuffer chars = CharBuffer.allocate(bytes.remaining());
        final boolean isMalformed = UTF_8.newDecoder().decode(bytes, chars, true).isError();
        final String text = chars.flip().toString();
        final int zero = text.indexOf('\0');             // well-formed, but part of no text
        if (isMalformed || zero >= 0) {
            final String before = zero >= 0 ? text.substring(0, zero) : text;
            throw new IOException(file + ": line " + (before + '.').lines().count()
                    + " is not UTF-8 text; save the file as UTF-8");
        }
        return text.replace("\uFEFF", "");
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
