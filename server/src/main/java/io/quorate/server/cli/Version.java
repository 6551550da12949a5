package io.quorate.server.cli;

import io.quorate.Quorate;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. */
public final class Version implements IVersionProvider {
    public static String line() {
        return "quorate " + Quorate.version();
    }

    @Override
    public String[] getVersion() {
        return new String[] {line()};
    }
}
