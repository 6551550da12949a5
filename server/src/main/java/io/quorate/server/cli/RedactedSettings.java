package io.quorate.server.cli;

import io.quorate.internal.node.config.SettingsFile;
import java.util.regex.Pattern;

/** The settings of a file as others may see them: without keys and other secrets. */
public final class RedactedSettings {
    private static final Pattern SECRET = Pattern.compile("(?i)key|secret|password|token");

    private RedactedSettings() {
    }

    /** Returns a line for each setting of the file, with secrets hidden. */
    public static String of(final SettingsFile file) {
        final StringBuilder lines = new StringBuilder();
        file.texts().forEach((key, text) -> lines.append(key).append(" = ")
                .append(SECRET.matcher(key).find() ? "(left out)" : text)
                .append('\n'));
        return lines.toString();
    }
}
