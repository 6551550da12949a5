package io.quorate.node.config;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.SettingsText;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger.Level;
import java.lang.System.Logger;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;

/** Reads a configuration from a {@code .properties} file. A key must not occur twice. */
public final class ConfigFileReader {
    private ConfigFileReader() {
    }

    /**
     * Reads a configuration file.
     *
     * @param isForClient whether a client reads it, which ignores the directory
     * @param builder     receives the settings
     * @param result      builds the configuration afterwards
     * @throws ConfigException naming the file, the line of a wrong setting, and the remedy
     */
    public static NodeConfig load(final Path file, final boolean isForClient,
            final NodeConfigBuilder builder, final Supplier<NodeConfig> result) {
        final String text = SettingsText.read(file);
        try {
            final Map<String, Integer> lines = new HashMap<>();
            for (final SettingLine line : SettingLine.parse(text)) {
                final Integer other = lines.put(line.key(), line.number());
                if (other != null) {
                    throw new ConfigException(line.key() + " is set twice, in lines " + other
                            + " and " + line.number() + "; keep one of the two lines");
                }
                if (!isForClient || !line.key().equals(Settings.DIRECTORY.key())) {
                    set(builder, file, line);
                }
            }
            return result.get();
        } catch (final ConfigException e) {
            throw new ConfigException(file + ": " + e.getMessage(), e);
        }
    }

    /** The settings of a file that {@link #load} has accepted, as written and in their order. */
    public static Map<String, String> lines(final Path file) {
        final Map<String, String> texts = new LinkedHashMap<>();
        SettingLine.parse(SettingsText.read(file))
                .forEach(line -> texts.put(line.key(), line.text()));
        return texts;
    }

    /** Returns the value of a non-path setting from a file that {@link #load} has accepted. */
    public static <T> Optional<T> value(final Path file, final Setting<T> setting) {
        return Optional.ofNullable(lines(file).get(setting.key()))
                .map(text -> setting.parse(ValueParser.read(text)));
    }

    private static void set(final NodeConfigBuilder builder, final Path file,
            final SettingLine line) {
        final String where = "line " + line.number() + ": ";
        try {
            SecuritySettings.requireNoSecret(line);
            Settings.requireKnown(line.key());
            final String value = value(file, file + ": " + where, line);
            builder.set(line.key(), value);
            Settings.check(line.key(), value);
        } catch (final ConfigException e) {
            throw new ConfigException(where + e.getMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(where + line.key() + " = " + line.text() + " "
                    + e.getMessage(), e);
        }
    }

    private static String value(final Path file, final String where, final SettingLine line) {
        if (line.key().equals(Settings.DIRECTORY.key())) {
            return DirectorySettingParser.read(file, where, line.text());
        }
        final boolean isPath = SecuritySettings.isPath(line.key())
                || line.key().startsWith(Settings.TRANSPORT_OPTION) && line.key().endsWith("dir");
        return isPath ? DirectorySettingParser.readPath(line.text(), file)
                : ValueParser.read(line.text());
    }

    /**
     * Reads a setting that names a directory. If a member already uses a directory with exactly
     * that text as its name, such as {@code data # our disk}, that directory is used.
     */
    private static final class DirectorySettingParser {
        private static final Logger LOGGER =
                System.getLogger(DirectorySettingParser.class.getPackageName());

        private DirectorySettingParser() {
        }

        /**
         * Reads the path of a file or a directory.
         *
         * @throws IllegalArgumentException whose message completes a sentence that begins with key
         *     and text
         */
        static String readPath(final String text, final Path file) {
            final String path = ValueParser.readPath(text, file);
            if (path.startsWith("file:")) {
                throw new IllegalArgumentException("is a URL; write only the path");
            }
            if (File.separatorChar == '/'
                    && (path.indexOf('\\') >= 0 || path.matches("[A-Za-z]:(/.*)?"))) {
                throw new IllegalArgumentException("is a Windows path; on this host, write a path"
                        + " with / between directories");
            }
            return path;
        }

        /**
         * Parses the value of {@code directory}, but takes it literally if a member already uses a
         * directory of that name.
         *
         * @param where the line, for a warning
         */
        static String read(final Path file, final String where, final String text) {
            String meant = null;
            IllegalArgumentException refusal = null;
            try {
                meant = readPath(text, file);
            } catch (final IllegalArgumentException e) {
                refusal = e;
            }
            final String literal = literal(text);
            if (!literal.equals(meant) && holdsMember(literal)) {
                if (meant != null && holdsMember(meant)) {
                    throw new IllegalArgumentException("may mean " + absolute(meant) + " or "
                            + absolute(literal) + ", and both contain a member's files; put quotes"
                            + " around the path that you mean, and move any comment to its own"
                            + " line");
                }
                LOGGER.log(Level.WARNING, where + "using the directory that is literally named "
                        + absolute(literal) + ", because it contains a member's files; rename it,"
                        + " or put quotes around the name");
                return literal;
            }
            if (refusal != null) {
                throw refusal;
            }
            return meant;
        }

        /**
         * Returns the text as a literal directory name, keeping # and quotes; only backslash
         * escapes are decoded.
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
                return !path.isEmpty() && MemberDirectory.holdsMember(Path.of(path));
            } catch (final InvalidPathException e) {
                return false;
            }
        }

        private static Path absolute(final String path) {
            return Path.of(path).toAbsolutePath();
        }
    }
}
