package io.quorate.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes stored text, so that it cannot forge a line or control a terminal. Harmless text stays as
 * it is. Other text is quoted as in Bash, {@code $'two\nlines'}. So is text that itself begins with
 * {@code $'}, so that no two values look the same.
 */
public final class Printable {
    private static final String QUOTE = "$'";
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[nrt'\\\\]|x(\\p{XDigit}{2}))");
    private static final int BYTE = 0xDC00;
    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

    private Printable() {
    }

    /** Returns text that is safe within one line. */
    public static String line(final String text) {
        return quoteIfNeeded(text, Printable::isUnsafe);
    }

    /** Returns bytes as text that is safe within one line. */
    public static String line(final byte[] bytes) {
        return line(decode(bytes));
    }

    /** Returns the bytes that {@link #line} prints as {@code printed}; else those very bytes. */
    public static byte[] unquote(final byte[] printed) {
        final String text = new String(printed, StandardCharsets.ISO_8859_1);
        if (!text.matches("(?s)\\$'.*'")) {
            return printed;
        }
        final byte[] bytes = ESCAPE.matcher(text.substring(QUOTE.length(), text.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(escape.group(1) == null
                        ? escape.group().translateEscapes()
                        : Character.toString(HexFormat.fromHexDigits(escape.group(1)))))
                .getBytes(StandardCharsets.ISO_8859_1);
        return Arrays.equals(line(bytes).getBytes(UTF_8), printed) ? bytes : printed;
    }

    /** As {@link #line}, without spaces, for a line whose fields are separated by them. */
    public static String field(final byte[] bytes) {
        return quoteIfNeeded(decode(bytes),
                next -> isUnsafe(next) || Character.isSpaceChar(next));
    }

    /** Escapes control codes in a finished message, but keeps its line breaks and tabs. */
    public static String message(final String text) {
        return escape(text, Printable::isUnsafeInMessage);
    }

    /** Whether the bytes are text that has no control codes other than line breaks and tabs. */
    static boolean isPlainText(final byte[] bytes) {
        return decode(bytes).codePoints()
                .noneMatch(Printable::isUnsafeInMessage);
    }

    /** Whether a code point is a control code, ends a line, reorders text, or is not text. */
    public static boolean isUnsafe(final int codePoint) {
        return Character.isISOControl(codePoint) || isEscapedByte(codePoint)
                || (codePoint >= 0x2028 && codePoint <= 0x202E)
                || (codePoint >= 0x2066 && codePoint <= 0x2069);
    }

    private static boolean isUnsafeInMessage(final int codePoint) {
        return isUnsafe(codePoint) && codePoint != '\n' && codePoint != '\t';
    }

    private static String quoteIfNeeded(final String text, final IntPredicate isEscaped) {
        if (!text.startsWith(QUOTE) && text.codePoints().noneMatch(isEscaped)) {
            return text;
        }
        return QUOTE + escape(text, isEscaped.or(next -> next == '\\' || next == '\'')) + "'";
    }

    private static String escape(final String text, final IntPredicate isEscaped) {
        final StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(next ->
                escaped.append(isEscaped.test(next) ? escape(next) : Character.toString(next)));
        return escaped.toString();
    }

    private static String escape(final int codePoint) {
        return switch (codePoint) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '\\', '\'' -> "\\" + (char) codePoint;
            default -> HEX.formatHex(isEscapedByte(codePoint) ? new byte[] {(byte) codePoint}
                    : Character.toString(codePoint).getBytes(UTF_8));
        };
    }

    /** If the bytes are not text, each beyond ASCII becomes a lone surrogate. */
    private static String decode(final byte[] bytes) {
        final String text = new String(bytes, UTF_8);
        if (Arrays.equals(text.getBytes(UTF_8), bytes)) {
            return text;
        }
        final StringBuilder escaped = new StringBuilder();
        for (final byte next : bytes) {
            escaped.append((char) (next < 0 ? BYTE | (next & 0xFF) : next));
        }
        return escaped.toString();
    }

    /** Whether this code point stands for the byte in its lowest eight bits. */
    private static boolean isEscapedByte(final int codePoint) {
        return (codePoint & ~0xFF) == BYTE;
    }
}
