package io.quorate.benchmarks.input;

import io.quorate.node.SettingsText;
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

    /** Reads as {@link SettingsText} does, and ends all lines in LF, as TOML forbids a lone CR. */
    public static String read(final Path file) {
        return SettingsText.read(file).replaceAll("\r\n?", "\n");
    }
}
