package io.quorate.node.config;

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
    private final boolean isPath;
    private final StringBuilder value = new StringBuilder();

    private ValueParser(final String text, final boolean isPath) {
        this.text = text;
        this.isPath = isPath;
    }

    /**
     * Reads a value.
     *
     * @param isPath whether it may contain a {@code #}; a comment then needs a blank on both sides
     * @throws IllegalArgumentException whose message completes a sentence that begins with key and
     *                                  text
     */
    static String read(final String text, final boolean isPath) {
        return new ValueParser(text, isPath).read();
    }

    private String read() {
        if (text.isEmpty()) {
            return text;
        }
        require(PRINTED_QUOTES.indexOf(text.charAt(0)) < 0
                && PRINTED_QUOTES.indexOf(text.charAt(text.length() - 1)) < 0,
                "has quotation marks of a printed text; remove them, or use \"");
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
        require(at < text.length(), "begins with a quote and has none at its end; add it");
        require(at + 1 == text.length() || isComment(at + 1),
                "goes on behind its closing quote; put quotes around all of it, or none");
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
                "has no comment behind it that is known; begin it with #, or put quotes around the"
                        + " value if that is part of it");
        if (text.charAt(sign) != '#') {
            return false;
        }
        require(!isPath || sign + 1 == text.length()
                || SettingLine.isBlank(text.charAt(sign + 1)) || text.charAt(sign + 1) == '#',
                "may have a comment or a # of its own; put a blank behind the # of a comment, or"
                        + " quotes around a path that has one");
        return true;
    }

    private void requireWholeEnd(final int end) {
        final char last = end == 0 ? 0 : text.charAt(end - 1);
        final boolean isMeant = end > 1 && text.charAt(end - 2) == '\\';
        require(isMeant || last != '"' && last != '\'',
                "ends in a quote and begins with none; remove it, or add the other");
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
                    "names another user's directory by ~; write that directory out");
            value.append(System.getProperty("user.home"));
            return at + 1;
        }
        require(letter == '\t' || !Character.isISOControl(letter)
                && Character.getType(letter) != Character.FORMAT,
                "holds a character that nobody sees, U+"
                        + String.format(Locale.ROOT, "%04X", (int) letter)
                        + "; type the value anew");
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
                "has a single backslash, which means something else in this file; write a"
                        + " backslash twice, or / in its place");
        value.append(text.charAt(at + 1));
        return at + 2;
    }

    private static String valueOf(final Matcher variable) {
        final String name = variable.group(1) != null ? variable.group(1) : variable.group(2);
        require(name != null, "has " + variable.group() + ", which is not replaced here; write the"
                + " value out, or a variable of the environment as ${NAME}");
        final String ofProcess = name.isEmpty() ? null : System.getenv(name);
        final String found = ofProcess != null || name.isEmpty() ? ofProcess
                : System.getProperty(name);
        require(found != null && !found.isEmpty(), "names " + variable.group() + ", and this"
                + " process has no such variable in its environment, or an empty one; set it, or"
                + " write the value out");
        return found;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
