package io.quorate.node.config;

import io.quorate.node.ConfigException;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger.Level;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Reads a setting that names a directory. If a member already uses a directory with exactly that
 * text as its name, such as {@code data # our disk}, that directory is used.
 */
public final class DirectorySettingParser {
    /** A file that every member's directory contains. */
    private static final String HARD_STATE = "hard-state";
    private static final Logger LOGGER =
            System.getLogger(DirectorySettingParser.class.getPackageName());

    private DirectorySettingParser() {
    }

    /** Whether a member has used this directory. */
    public static boolean holdsMember(final Path directory) {
        return Files.exists(directory.resolve(HARD_STATE)) || ShardCountFile.isStored(directory);
    }

    /** The path that the value of {@code directory} names. */
    public static Path toPath(final String text) {
        try {
            return Path.of(text);
        } catch (final InvalidPathException e) {
            throw new ConfigException("directory = " + text + " is no path; name the place for"
                    + " this node's files, and for letters beyond ASCII set LC_ALL=C.UTF-8", e);
        }
    }

    /**
     * Reads the path of a file or a directory.
     *
     * @throws IllegalArgumentException whose message completes a sentence that begins with key and
     *                                  text
     */
    static String readPath(final String text) {
        final String path = ValueParser.read(text, true);
        if (path.startsWith("file:")) {
            throw new IllegalArgumentException("is a URL; write the path alone");
        }
        if (File.separatorChar == '/'
                && (path.indexOf('\\') >= 0 || path.matches("[A-Za-z]:(/.*)?"))) {
            throw new IllegalArgumentException("is a path of Windows, and this host separates"
                    + " directories by /; write it so");
        }
        return path;
    }

    /**
     * Parses the value of {@code directory}, but takes it literally if a member already uses a
     * directory of that name.
     *
     * @param where the line, for a warning
     */
    static String read(final String where, final String text) {
        String meant = null;
        IllegalArgumentException refusal = null;
        try {
            meant = readPath(text);
        } catch (final IllegalArgumentException e) {
            refusal = e;
        }
        final String literal = literal(text);
        if (!literal.equals(meant) && holdsMember(literal)) {
            if (meant != null && holdsMember(meant)) {
                throw new IllegalArgumentException("may mean " + absolute(meant) + " or "
                        + absolute(literal) + ", and a member's files lie in both; put quotes"
                        + " around the path that is meant, and a comment on a line of its own");
            }
            LOGGER.log(Level.WARNING, where + "a member's files lie in a directory of the very"
                    + " name " + absolute(literal) + ", which is used; rename it, or put quotes"
                    + " around the name");
            return literal;
        }
        if (refusal != null) {
            throw refusal;
        }
        return meant;
    }

    /**
     * Returns the text as a literal directory name, keeping # and quotes; only backslash escapes
     * are decoded.
     */
    private static String literal(final String text) {
        final Properties properties = new Properties();
        try {
            properties.load(new StringReader("text=" + text));
            return properties.getProperty("text").trim();
        } catch (final IOException | IllegalArgumentException e) {
            return text;                                 // such a directory cannot exist
        }
    }

    private static boolean holdsMember(final String path) {
        try {
            return !path.isEmpty() && holdsMember(Path.of(path));
        } catch (final InvalidPathException e) {
            return false;
        }
    }

    private static Path absolute(final String path) {
        return Path.of(path).toAbsolutePath();
    }
}
