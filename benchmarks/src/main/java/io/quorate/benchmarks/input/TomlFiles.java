package io.quorate.benchmarks.input;

import io.quorate.internal.files.TextFiles;
import io.quorate.node.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** Recognizes and reads a user's TOML files, however an editor has named and saved them. */
public final class TomlFiles {
    private static final String SUFFIX = ".toml";

    private TomlFiles() {
    }

    /** Whether a file name ends in {@code .toml}, in upper or lower case. */
    public static boolean isToml(final String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
    }

    /** Returns the name of a TOML file without its suffix, made safe for folders and tables. */
    public static String label(final Path file) {
        final String name = file.getFileName().toString();
        return name.substring(0, name.length() - SUFFIX.length()).replaceAll("[^A-Za-z0-9.-]", "-");
    }

    /** Returns the text of a file that comes with the suite, such as {@code presets/wan}. */
    public static String shipped(final String name) {
        final String path = "/io/quorate/benchmarks/" + name + SUFFIX;
        try (InputStream in = TomlFiles.class.getResourceAsStream(path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + path + " from the jar", e);
        }
    }

    /**
     * Reads a file, and ends all lines in LF, as TOML forbids a lone CR.
     *
     * @throws ConfigException naming the file, the cause and the remedy
     */
    public static String read(final Path file) {
        try {
            return TextFiles.read(file).replaceAll("\r\n?", "\n");
        } catch (final IOException e) {
            throw new ConfigException(e.getMessage(), e);
        }
    }
}
