package io.quorate.node;

import io.quorate.CharsetDetector;
import io.quorate.Internal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads a settings file of any kind, as editors save it: in UTF-8, with or without a byte-order
 * mark, or in UTF-16 or UTF-32. Files in other encodings are refused, as they do not tell which one
 * it is.
 */
@Internal
public final class SettingsText {
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private SettingsText() {
    }

    /**
     * Reads the file's text, without its byte-order mark.
     *
     * @throws ConfigException naming the file, what is wrong with it, and the remedy
     */
    public static String read(final Path file) {
        try {
            return decode(file, Files.readAllBytes(file));
        } catch (final NoSuchFileException e) {
            throw new ConfigException(file + " does not exist; specify a settings file", e);
        } catch (final AccessDeniedException e) {
            throw new ConfigException(file + " cannot be read (permission denied); give this user"
                    + " read access to it", e);
        } catch (final IOException e) {
            throw new ConfigException(file + " cannot be read (" + e.getMessage()
                    + "); specify a settings file", e);
        }
    }

    private static String decode(final Path file, final byte[] bytes) {
        final Charset charset = CharsetDetector.detect(bytes);
        final CharBuffer chars = CharBuffer.allocate(bytes.length + 1);
        final boolean isWrong = charset.newDecoder().decode(ByteBuffer.wrap(bytes), chars, true)
                .isError();
        final String text = chars.flip().toString();
        if (isWrong) {
            throw new ConfigException(file + ": line " + lineAt(text, text.length()) + " is not "
                    + charset + " text; save the file as UTF-8");
        }
        final int zero = text.indexOf('\0');
        if (zero >= 0) {
            throw new ConfigException(file + ": line " + lineAt(text, zero)
                    + " contains a zero byte, so this is not a text file; specify a settings file");
        }
        return text.isEmpty() || text.charAt(0) != BYTE_ORDER_MARK ? text : text.substring(1);
    }

    private static long lineAt(final String text, final int place) {
        return (text.substring(0, place) + '.').lines().count();
    }
}
