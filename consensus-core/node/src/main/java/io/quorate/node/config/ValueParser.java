package io.quorate.node.config;

import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a value of a {@code .properties} file: removes quotes and a trailing comment, and replaces
 * {@code ~} by the user's directory and <code>${NAME}</code> by the environment variable. Ambiguous
 * text is refused. A backslash before one of these characters makes it literal; before a letter it
 * is refused, as it would disappear.
 */
final class ValueParser {
    private static final String SIGNS = "\\:=#!;,\"'$~% ";
    private static final String PRINTED_QUOTES =
            "\u201C\u201D\u201E\u2018\u2019\u201A\u00AB\u00BB`";
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{([^}]*)}|\\$([A-Za-z_]\\w*)|\\$\\(|%([A-Za-z_]\\w*)%");
    private static final Pattern CODE = Pattern.compile("\\\\u([0-9A-Fa-f]{4})");

    private final String text;
    private final Path folder;                           // null unless the value is a path
    private final StringBuilder value = new StringBuilder();

    private ValueParser(final String text, final Path folder) {
        this.text = text;
        this.folder = folder;
    }

    /**
     * Reads a value that is no path.
     *
     * @throws IllegalArgumentException whose message completes a sentence that begins with key and
     *                                  text
     */
    static String read(final String text) {
        return new ValueParser(text, null).read();
    }

    /**
     * Reads a path, in which <code>${here}</code> is the folder of {@code file}. It may contain a
     * {@code #}, so a comment needs a blank on both sides.
     */
    static String readPath(final String text, final Path file) {
        return new ValueParser(text, file.toAbsolutePath().getParent()).read();
    }

    private String read() {
        if (text.isEmpty()) {
            return text;
        }
        require(PRINTED_QUOTES.indexOf(text.charAt(0)) < 0
                && PRINTED_QUOTES.indexOf(text.charAt(text.length() - 1)) < 0,
                "has typographic quotes or backticks; remove them, or use \"");
        final char quote = text.charAt(0) == '"' || text.charAt(0) == '\'' ? text.charAt(0) : 0;
        int at = quote == 0 ? 0 : 1;
        final int from = at;
        while (at < text.length() && !isEnd(at, quote)) {
            at = take(at, at == from);
        }
        if (quote == 0) {
            requireWholeEnd(at);
            return value.toString().strip();
        }
        require(at < text.length(), "has no closing quote; add one");
        require(at + 1 == text.length() || isComment(at + 1),
                "has text after its closing quote; quote the whole value, or remove the quotes");
        return value.toString();
    }

    private boolean isEnd(final int at, final char quote) {
        return quote == 0 ? isComment(at) : text.charAt(at) == quote;
    }

    /** Whether the text from position {@code at} on is only blanks or a comment. */
    private boolean isComment(final int at) {
        int sign = at;
        while (sign < text.length() && SettingLine.isBlank(text.charAt(sign))) {
            sign++;
        }
        if (sign == text.length()) {
            return true;
        }
        if (sign == at && at > 0) {
            return false;
        }
        require(text.charAt(sign) != ';' && !text.startsWith("//", sign) || sign == 0,
                "has a comment in an unsupported style (; or //); begin the comment with #, or put"
                        + " quotes around the value if that text is part of it");
        if (text.charAt(sign) != '#') {
            return false;
        }
        require(folder == null || sign + 1 == text.length()
                || SettingLine.isBlank(text.charAt(sign + 1)) || text.charAt(sign + 1) == '#',
                "has a # that could begin a comment or be part of the path; put a space after the #"
                        + " of a comment, or put quotes around the path");
        return true;
    }

    private void requireWholeEnd(final int end) {
        final char last = end == 0 ? 0 : text.charAt(end - 1);
        final boolean isMeant = end > 1 && text.charAt(end - 2) == '\\';
        require(isMeant || last != '"' && last != '\'',
                "has a closing quote but no opening quote; remove it, or add the opening quote");
        require(isMeant || last != ';' && last != ',', "ends in " + last + "; remove it");
    }

    /** Adds the next character or variable to the value; returns the position after it. */
    private int take(final int at, final boolean isFirst) {
        final char letter = text.charAt(at);
        if (letter == '\\') {
            return takeEscaped(at);
        }
        if (letter == '$' || letter == '%') {
            final Matcher variable = VARIABLE.matcher(text).region(at, text.length());
            if (variable.lookingAt()) {
                value.append(valueOf(variable));
                return variable.end();
            }
        }
        if (letter == '~' && isFirst) {
            final char next = at + 1 < text.length() ? text.charAt(at + 1) : '/';
            require("/\\\"'".indexOf(next) >= 0 || SettingLine.isBlank(next),
                    "uses ~ for another user's home directory; write the full path instead");
            value.append(System.getProperty("user.home"));
            return at + 1;
        }
        require(letter == '\t' || !Character.isISOControl(letter)
                && Character.getType(letter) != Character.FORMAT,
                "contains an invisible character, U+"
                        + String.format(Locale.ROOT, "%04X", (int) letter)
                        + "; retype the value");
        value.append(letter);
        return at + 1;
    }

    private int takeEscaped(final int at) {
        final Matcher code = CODE.matcher(text).region(at, text.length());
        if (code.lookingAt()) {
            value.append((char) Integer.parseInt(code.group(1), 16));
            return code.end();
        }
        require(at + 1 < text.length() && SIGNS.indexOf(text.charAt(at + 1)) >= 0,
                "has a single backslash, which is an escape character in this file; write the"
                        + " backslash twice, or use / instead");
        value.append(text.charAt(at + 1));
        return at + 2;
    }

    private String valueOf(final Matcher variable) {
        final String name = variable.group(1) != null ? variable.group(1) : variable.group(2);
        require(name != null, "has " + variable.group() + ", which is not expanded here; write the"
                + " value itself, or refer to an environment variable as ${NAME}");
        if (folder != null && name.equals("here")) {
            return folder.toString();
        }
        final String ofProcess = name.isEmpty() ? null : System.getenv(name);
        final String found = ofProcess != null || name.isEmpty() ? ofProcess
                : System.getProperty(name);
        require(found != null && !found.isEmpty(), "refers to " + variable.group() + ", but that"
                + " environment variable is unset or empty in this process; set it, or write the"
                + " value itself");
        return found;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
