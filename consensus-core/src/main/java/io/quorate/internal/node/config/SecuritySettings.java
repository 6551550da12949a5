package io.quorate.internal.node.config;

import io.quorate.node.ConfigException;
import io.quorate.security.KeyException;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of keys and rights. */
final class SecuritySettings {
    static final Setting<SecurityMode> MODE = Setting.choice("security", SecurityMode.values(),
            SecurityMode::label, null, "Whether connections are authenticated and encrypted. `off`"
                    + " means never, `accepted` means if both sides have keys, and `required` means"
                    + " always. If you leave it out, it is `required` if the settings name keys."
                    + " A member with neither may listen only on loopback.");
    static final Setting<SecurityMode> CLIENTS = Setting.choice("security.clients",
            new SecurityMode[] {SecurityMode.ACCEPTED, SecurityMode.REQUIRED}, SecurityMode::label,
            null, "The security mode for this member's clients. It defaults to the value of"
                    + " `security`, and cannot be stricter than that.");
    static final Setting<String> KEY = Setting.text("security.key", "a path", null,
            "The file with this member's or client's private key, from `quorate init` or"
                    + " `quorate keygen`.");
    static final Setting<String> KEYS = Setting.text("security.keys", "a path", null,
            "The file with the list of trusted public keys. It is read again whenever it changes.");

    private SecuritySettings() {
    }

    /** Throws if a line contains a private key. Call it first, as other errors quote the line. */
    static void requireNoSecret(final String line) {
        if (line.contains("x25519-private")) {
            throw new ConfigException("a private key does not belong in a configuration file; set "
                    + KEY.key() + " to the path of the key's file");
        }
    }

    /** Loads the files that the settings name; reads none with {@code security = off}. */
    static Keyring read(final Map<String, String> given) {
        if (Stream.of(MODE, CLIENTS, KEY, KEYS).map(Setting::key).noneMatch(given::containsKey)) {
            return Keyring.LOOPBACK_ONLY;
        }
        final SecurityMode mode =
                MODE.parse(given.getOrDefault(MODE.key(), SecurityMode.REQUIRED.label()));
        try {
            final Keyring keyring = mode == SecurityMode.OFF ? Keyring.OFF
                    : Keyring.load(mode, path(KEY, given, mode), path(KEYS, given, mode));
            return given.containsKey(CLIENTS.key())
                    ? keyring.withClients(CLIENTS.parse(given.get(CLIENTS.key()))) : keyring;
        } catch (final KeyException e) {
            throw new ConfigException(e.getMessage(), e);
        }
    }

    private static Path path(final Setting<String> setting, final Map<String, String> given,
            final SecurityMode mode) {
        if (!given.containsKey(setting.key())) {
            throw new ConfigException(setting.key() + " is missing; security = " + mode.label()
                    + " needs key files; see docs/operate/security.md for how to create them");
        }
        try {
            return Path.of(setting.parse(given.get(setting.key())));
        } catch (final InvalidPathException e) {
            throw new ConfigException(setting.key() + " is not a valid path (" + e.getReason()
                    + "); set LC_ALL=C.UTF-8 if it has non-ASCII characters");
        }
    }
}
