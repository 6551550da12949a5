package io.quorate.node.config;

import io.quorate.node.ConfigException;
import java.util.ArrayList;
import java.util.List;

/**
 * A setting as it is written in a {@code .properties} file.
 *
 * @param number the line on which it begins, from 1
 * @param key    the text before {@code =}, {@code :} or a blank
 * @param text   the text after it, with quotes, escapes and a comment if there are any
 */
record SettingLine(int number, String key, String text) {
    /**
     * Splits a file into its settings. Empty lines and lines that begin with {@code #} or {@code !}
     * are ignored; a line that ends with a backslash continues on the next.
     *
     * @throws ConfigException if a backslash joins two settings
     */
    static List<SettingLine> parse(final String text) {
        final List<SettingLine> settings = new ArrayList<>();
        final String[] lines = text.split("\r\n|[\r\n]", -1);
        for (int i = 0; i < lines.length; i++) {
            final int number = i + 1;
            String line = lines[i].substring(skipBlanks(lines[i], 0));
            if (line.isEmpty() || line.charAt(0) == '#' || line.charAt(0) == '!') {
                continue;
            }
            while (endsInBackslash(line) && i + 1 < lines.length) {
                i++;
                line = line.substring(0, line.length() - 1)
                        + lines[i].substring(skipBlanks(lines[i], 0));
                requireNoSetting(number, lines[i]);
            }
            settings.add(split(number, line));
        }
        return settings;
    }

    /**
     * Whether the line ends with an odd number of backslashes; two of them stand for one in the
     * value.
     */
    private static boolean endsInBackslash(final String line) {
        int count = 0;
        while (count < line.length() && line.charAt(line.length() - 1 - count) == '\\') {
            count++;
        }
        return count % 2 == 1;
    }

    private static void requireNoSetting(final int number, final String next) {
        final SettingLine joined = split(number, next.substring(skipBlanks(next, 0)));
        if (Settings.isKnown(joined.key)) {
            throw new ConfigException("line " + number + " ends in a backslash, which makes "
                    + joined.key + " in the next line part of its value; remove the backslash, or"
                    + " write it twice");
        }
    }

    private static SettingLine split(final int number, final String line) {
        int end = 0;
        while (end < line.length() && "=:".indexOf(line.charAt(end)) < 0
                && !isBlank(line.charAt(end))) {
            end++;
        }
        int from = skipBlanks(line, end);
        if (from < line.length() && "=:".indexOf(line.charAt(from)) >= 0) {
            from = skipBlanks(line, from + 1);
        }
        int to = line.length();
        while (to > from && isBlank(line.charAt(to - 1))) {
            to--;
        }
        return new SettingLine(number, line.substring(0, end), line.substring(from, to));
    }

    private static int skipBlanks(final String line, final int from) {
        int at = from;
        while (at < line.length() && isBlank(line.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Whether the character is white space of any kind, including non-breaking and zero-width. */
    static boolean isBlank(final char letter) {
        return Character.isWhitespace(letter) || Character.isSpaceChar(letter)
                || letter == '\uFEFF' || letter == '\u200B';
    }
}
