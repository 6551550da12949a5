package io.quorate.server;

import io.quorate.Quorate;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. */
final class Version implements IVersionProvider {
    static String line() {
        return "quorate " + Quorate.version();
    }

    @Override
    public String[] getVersion() {
        return new String[] {line()};
    }
}
