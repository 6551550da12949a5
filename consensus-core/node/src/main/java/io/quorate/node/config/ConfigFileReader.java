package io.quorate.node.config;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.SettingsText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The settings of a file that {@link #load} has accepted, as they are written. */
    public static List<SettingLine> lines(final Path file) {
        return SettingLine.parse(SettingsText.read(file));
    }

    /** Returns the value of a non-path setting from a file that {@link #load} has accepted. */
    public static <T> Optional<T> value(final Path file, final Setting<T> setting) {
        return lines(file).stream().filter(line -> line.key().equals(setting.key())).findFirst()
                .map(line -> setting.parse(ValueParser.read(line.text(), false)));
    }

    private static void set(final NodeConfigBuilder builder, final Path file,
            final SettingLine line) {
        final String where = "line " + line.number() + ": ";
        try {
            SecuritySettings.requireNoSecret(line);
            Settings.requireKnown(line.key());
            final String value = value(file + ": " + where, line);
            builder.set(line.key(), value);
            Settings.check(line.key(), value);
        } catch (final ConfigException e) {
            throw new ConfigException(where + e.getMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(where + line.key() + " = " + line.text() + " "
                    + e.getMessage(), e);
        }
    }

    private static String value(final String where, final SettingLine line) {
        if (line.key().equals(Settings.DIRECTORY.key())) {
            return DirectorySettingParser.read(where, line.text());
        }
        final boolean isPath = SecuritySettings.isPath(line.key())
                || line.key().startsWith(Settings.TRANSPORT_OPTION) && line.key().endsWith("dir");
        return isPath ? DirectorySettingParser.readPath(line.text()) : ValueParser.read(line.text(),
                false);
    }
}
