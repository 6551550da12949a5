package io.quorate.internal.node.config;

import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a value of a settings file, as "How values are written" in docs/reference/settings.md
 * describes. Ambiguous text is refused by an {@link IllegalArgumentException}, whose message
 * completes a sentence that begins with key and text.
 */
final class ValueParser {
    private static final String PRINTED_QUOTES =
            "\u201C\u201D\u201E\u2018\u2019\u201A\u00AB\u00BB`";
    private static final Pattern COMMENT = Pattern.compile("(?<!\\H)#|(?<=\\h)(;|//)");
    /** Everything that does not stand for itself. The last line has what is refused. */
    private static final Pattern SPECIAL = Pattern.compile(String.join("|",
            "\\\\u(?<code>\\p{XDigit}{4})",
            "\\\\(?<escaped>[\\\\:=#!;,\"'$~% ])",
            "\\$\\{(?<braced>[^{}]*+)}",
            "\\$(?<bare>[A-Za-z_]\\w*+)",
            "^(?<home>~)(?=$|[/\\\\\\h])",
            "\\\\|^~|\\$[({]|%[A-Za-z_]\\w*+%|[\\p{Cc}\\p{Cf}&&[^\\t]]"));

    private final String text;
    /** The text with each escape blanked out, so that only active quotes and signs are found. */
    private final String active;
    private final Path folder;                           // null unless the value is a path

    private ValueParser(final String text, final Path folder) {
        this.text = text;
        this.folder = folder;
        active = text.replaceAll("\\\\.", "__");
    }

    /** Reads a value that is no path. */
    static String read(final String text) {
        return new ValueParser(text, null).read();
    }

    /** Reads a path, in which <code>${here}</code> is {@code folder}. */
    static String readPath(final String text, final Path folder) {
        final String path = new ValueParser(text, folder).read();
        require(!path.startsWith("file:"), "is a URL; write only the path");
        require(File.separatorChar != '/'
                || !path.contains("\\") && !path.matches("[A-Za-z]:(/.*)?"),
                "is a Windows path; on this host, write a path with / between directories");
        return path;
    }

    private String read() {
        return text.startsWith("\"") || text.startsWith("'") ? expand(quoted())
                : expand(bare()).strip();
    }

    private String quoted() {
        final int end = active.indexOf(text.charAt(0), 1);
        require(end > 0, "has no closing quote; add one");
        require(text.substring(end + 1).matches("(\\h+#.*)?"),
                "has text after its closing quote; quote the whole value, or remove the quotes");
        return text.substring(1, end);
    }

    private String bare() {
        final int end = active.substring(0, commentStart()).replaceAll("\\h", " ").stripTrailing()
                .length();
        if (end > 0) {
            final char last = active.charAt(end - 1);
            require(PRINTED_QUOTES.indexOf(text.charAt(0)) < 0 && PRINTED_QUOTES.indexOf(last) < 0,
                    "has typographic quotes or backticks; remove them, or use \"");
            require(last != '"' && last != '\'',
                    "has a closing quote but no opening quote; remove it, or add the opening one");
            require(last != ';' && last != ',', "ends in " + last + "; remove it");
        }
        return text.substring(0, end);
    }

    /** A path may contain a {@code #}, so its comment needs a blank on both sides. */
    private int commentStart() {
        final Matcher sign = COMMENT.matcher(active);
        if (!sign.find()) {
            return text.length();
        }
        require(sign.group().equals("#"), "has a comment in an unsupported style (; or //); begin"
                + " the comment with #, or put quotes around the value if that text is part of it");
        require(folder == null || text.substring(sign.end()).matches("([#\\h].*)?"),
                "has a # that could begin a comment or be part of the path; put a space after the #"
                        + " of a comment, or put quotes around the path");
        return sign.start();
    }

    private String expand(final String value) {
        return SPECIAL.matcher(value).replaceAll(found -> Matcher.quoteReplacement(meaning(found)));
    }

    private String meaning(final MatchResult found) {
        if (found.group("code") != null) {
            return Character.toString(Integer.parseInt(found.group("code"), 16));
        } else if (found.group("escaped") != null) {
            return found.group("escaped");
        } else if (found.group("braced") != null) {
            return variable(found.group("braced"));
        } else if (found.group("bare") != null) {
            return variable(found.group("bare"));
        } else if (found.group("home") != null) {
            return System.getProperty("user.home");
        }
        throw new IllegalArgumentException(switch (found.group().charAt(0)) {
            case '\\' -> "has a single backslash, which is an escape character in this file; write"
                    + " the backslash twice or use / instead, and keep the value on one line";
            case '~' -> "uses ~ for another user's home directory; write the full path instead";
            case '$', '%' -> "has " + found.group() + ", which is not expanded here; write the"
                    + " value itself, or refer to an environment variable as ${NAME}";
            default -> String.format(Locale.ROOT, "contains an invisible character, U+%04X; retype"
                    + " the value", found.group().codePointAt(0));
        });
    }

    private String variable(final String name) {
        if (folder != null && name.equals("here")) {
            return folder.toString();
        }
        final String ofProcess = System.getenv(name);
        final String value =
                ofProcess != null ? ofProcess : System.getProperties().getProperty(name, "");
        require(!value.isEmpty(), "refers to ${" + name + "}, but that environment variable is"
                + " unset or empty in this process; set it, or write the value itself");
        return value;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
