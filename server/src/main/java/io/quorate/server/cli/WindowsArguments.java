package io.quorate.server.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the command line that {@code quorate.cmd} passes by the environment. As arguments of java,
 * it would lose the characters outside the code page, and have its wildcards expanded.
 */
public final class WindowsArguments {
    /** A quote with the backslashes before it, white space, or any other character. */
    private static final Pattern WINDOWS_PIECE = Pattern.compile("(?s)(\\\\*)\"|([ \\t]+)|.");

    private WindowsArguments() {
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
}
