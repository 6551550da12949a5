package io.quorate.server.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.server.BadInputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/**
 * Recovers the bytes of arguments that the JVM could not decode, from the kernel's copy of the
 * command line. The parser takes only strings, so each such byte travels as a lone surrogate, as in
 * Python's "surrogateescape". No decoded text contains one.
 */
public final class RawArguments {
    /** What the JVM puts in place of bytes that it cannot decode. */
    private static final char UNDECODABLE = 0xFFFD;
    private static final int ESCAPE = 0xDC00;
    /** A quote with the backslashes before it, white space, or any other character. */
    private static final Pattern WINDOWS_PIECE = Pattern.compile("(?s)(\\\\*)\"|([ \\t]+)|.");

    private RawArguments() {
    }

    /**
     * Returns the last arguments of this process, with their lost bytes escaped.
     *
     * @throws BadInputException if bytes were lost and the system does not show them
     */
    public static String[] recover(final String... arguments) {
        if (Arrays.stream(arguments).noneMatch(RawArguments::hasLostBytes)) {
            return arguments;
        }
        final Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding"));
        final List<byte[]> originals = ofThisProcess();
        final String[] recovered = arguments.clone();
        for (int i = 0; i < arguments.length; i++) {
            if (hasLostBytes(arguments[i])) {
                final int at = originals.size() - arguments.length + i;
                if (at < 0 || !new String(originals.get(at), charset).equals(arguments[i])) {
                    throw new BadInputException(refusal(arguments[i])
                            + ", or give keys and values with --base64");
                }
                recovered[i] = decode(originals.get(at), charset);
            }
        }
        return recovered;
    }

    /** Returns the arguments that {@code quorate.cmd} has passed by the environment, if it has. */
    public static String[] asTyped(final String... arguments) {
        final String line = System.getenv("QUORATE_TYPED");
        return line == null || System.getProperty("quorate.typed") == null ? arguments
                : split(line).toArray(String[]::new);
    }

    /** Splits a command line by the rules of Windows, where backslashes escape only quotes. */
    static List<String> split(final String line) {
        final List<String> words = new ArrayList<>();
        final Matcher piece = WINDOWS_PIECE.matcher(line);
        StringBuilder word = null;
        boolean isQuoted = false;
        int at = 0;
        while (piece.find(at)) {
            at = piece.end();
            if (piece.group(2) != null && !isQuoted) {
                Optional.ofNullable(word).ifPresent(whole -> words.add(whole.toString()));
                word = null;
                continue;
            }
            word = word == null ? new StringBuilder() : word;
            if (piece.group(1) == null) {
                word.append(piece.group());
                continue;
            }
            final boolean isEscaped = piece.group(1).length() % 2 == 1;
            final boolean isDoubled = !isEscaped && isQuoted && line.startsWith("\"", at);
            word.append("\\".repeat(piece.group(1).length() / 2))
                    .append(isEscaped || isDoubled ? "\"" : "");
            at += isDoubled ? 1 : 0;
            isQuoted ^= !isEscaped && !isDoubled;
        }
        Optional.ofNullable(word).ifPresent(whole -> words.add(whole.toString()));
        return words;
    }

    private static boolean hasLostBytes(final String argument) {
        return argument.indexOf(UNDECODABLE) >= 0;
    }

    private static List<byte[]> ofThisProcess() {
        try {
            final String[] parts =
                    Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", -1);
            return Arrays.stream(parts, 0, parts.length - 1)
                    .map(part -> part.getBytes(ISO_8859_1)).toList();
        } catch (final IOException notLinux) {
            return List.of();
        }
    }

    /** Decodes an argument. If it is not text, all of its bytes beyond ASCII are escaped. */
    public static String decode(final byte[] bytes, final Charset charset) {
        final String text = new String(bytes, charset);
        if (Arrays.equals(text.getBytes(charset), bytes)) {
            return text;
        }
        final StringBuilder escaped = new StringBuilder();
        for (final byte next : bytes) {
            escaped.append((char) (next < 0 ? ESCAPE | (next & 0xFF) : next));
        }
        return escaped.toString();
    }

    /** Returns the original bytes of an escaped argument, and any other in UTF-8. */
    public static byte[] bytes(final String argument) {
        if (isText(argument)) {
            return argument.getBytes(UTF_8);
        }
        final byte[] bytes = new byte[argument.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) argument.charAt(i);
        }
        return bytes;
    }

    /** Refuses an escaped argument where only text will do, as in the name of a file or a lock. */
    public static String requireText(final String argument) {
        if (!isText(argument)) {
            throw new TypeConversionException(refusal(argument));
        }
        return argument;
    }

    /** Whether this code point stands for the byte in its lowest eight bits. */
    static boolean isEscapedByte(final int codePoint) {
        return (codePoint & ~0xFF) == ESCAPE;
    }

    public static boolean isText(final String argument) {
        return argument.codePoints().noneMatch(RawArguments::isEscapedByte);
    }

    /** Says that an argument is not text, and what to do. */
    public static String refusal(final String argument) {
        return "\"" + argument + "\" has bytes that are not valid in this locale's character set, "
                + System.getProperty("native.encoding") + "; type it in UTF-8, with LC_ALL=C.UTF-8";
    }
}
