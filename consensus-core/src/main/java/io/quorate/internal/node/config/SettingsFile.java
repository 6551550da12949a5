package io.quorate.internal.node.config;

import io.quorate.internal.files.TextFiles;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code .properties} file of settings. It is read once. Every {@link ConfigException} names the
 * file, and also the line and the key if one setting is at fault.
 */
public final class SettingsFile {
    /** Keeps the messages that quote a line readable. */
    private static final int LINE_LENGTH_MAX = 8192;
    /** Includes the non-breaking and zero-width spaces that come with text from web pages. */
    private static final String BLANK = "\\s\\h\\u200B";
    private static final Pattern LINE = Pattern.compile(
            "[_]*+(?<key>[^=:_]*+)[_]*+[=:]?+[_]*+(?<text>.*[^_]|)[_]*+".replace("_", BLANK),
            Pattern.DOTALL);

    /** A setting as it is written, with its quotes, escapes and comment. */
    private record Line(int number, String key, String text) {
    }

    private final Path path;
    private final Map<String, Line> lines = new LinkedHashMap<>();

    private SettingsFile(final Path path) {
        this.path = path;
    }

    /** Reads the file, and refuses a key that is unknown or set twice. */
    public static SettingsFile read(final Path path) {
        final List<String> texts;
        try {
            texts = TextFiles.read(path).lines().toList();
        } catch (final IOException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        final SettingsFile file = new SettingsFile(path);
        for (int i = 0; i < texts.size(); i++) {
            final Matcher parts = LINE.matcher(texts.get(i));
            if (parts.matches() && !isComment(parts.group("key"), parts.group("text"))) {
                file.add(new Line(i + 1, parts.group("key"), parts.group("text")));
            }
        }
        return file;
    }

    private static boolean isComment(final String key, final String text) {
        return key.startsWith("#") || key.startsWith("!") || key.isEmpty() && text.isEmpty();
    }

    private void add(final Line line) {
        try {
            SecuritySettings.requireNoSecret(line.key + line.text);
            if (line.key.length() + line.text.length() > LINE_LENGTH_MAX) {
                throw new ConfigException("a setting must not be longer than " + LINE_LENGTH_MAX
                        + " characters; check that this is a settings file");
            }
            Settings.requireKnown(line.key);
        } catch (final ConfigException e) {
            throw refusal(line, e.getMessage(), e);
        }
        final Line other = lines.put(line.key, line);
        if (other != null) {
            throw new ConfigException(path + ": " + line.key + " is set twice, in lines "
                    + other.number + " and " + line.number + "; keep one of the two lines");
        }
    }

    /** Returns a copy that lacks one setting, whose value is then never looked at. */
    public SettingsFile without(final Setting<?> setting) {
        final SettingsFile copy = new SettingsFile(path);
        copy.lines.putAll(lines);
        copy.lines.remove(setting.key());
        return copy;
    }

    /** Returns what {@code result} makes of a builder with these settings. */
    public <T> T load(final Function<NodeConfigBuilder, T> result) {
        final NodeConfigBuilder builder = NodeConfig.builder();
        values().forEach(builder::set);
        try {
            return result.apply(builder);
        } catch (final ConfigException e) {
            throw new ConfigException(path + ": " + e.getMessage(), e);
        }
    }

    /** Returns the value of one setting; empty if the file leaves it out. */
    public <T> Optional<T> get(final Setting<T> setting) {
        return Optional.ofNullable(lines.get(setting.key())).map(this::value).map(setting::parse);
    }

    /** Returns each key with its value, in the order of the file. */
    public Map<String, String> values() {
        return byKey(this::value);
    }

    /** Returns each key with its text as it is written, in the order of the file. */
    public Map<String, String> texts() {
        return byKey(Line::text);
    }

    private Map<String, String> byKey(final Function<Line, String> content) {
        final Map<String, String> contents = new LinkedHashMap<>();
        lines.forEach((key, line) -> contents.put(key, content.apply(line)));
        return contents;
    }

    private String value(final Line line) {
        try {
            final String value = Settings.isPath(line.key)
                    ? ValueParser.readPath(line.text, path.toAbsolutePath().getParent())
                    : ValueParser.read(line.text);
            Settings.check(line.key, value);
            if (line.key.equals(Settings.DIRECTORY.key()) && !value.equals(line.text)) {
                MemberDirectory.requireNoMemberNamed(line.text);
            }
            return value;
        } catch (final ConfigException e) {
            throw refusal(line, e.getMessage(), e);
        } catch (final IllegalArgumentException e) {
            throw refusal(line, line.key + " = " + line.text + " " + e.getMessage(), e);
        }
    }

    private ConfigException refusal(final Line line, final String what, final Exception cause) {
        return new ConfigException(path + ": line " + line.number + ": " + what, cause);
    }
}
