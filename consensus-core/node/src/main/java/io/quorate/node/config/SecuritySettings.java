package io.quorate.node.config;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.port.Transport;
import io.quorate.security.KeyException;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/** The settings of keys and rights. */
public final class SecuritySettings {
    static final Setting<SecurityMode> MODE = Setting.choice("security", SecurityMode.values(),
            SecurityMode::label, "off", "Whether connections are authenticated and encrypted:"
                    + " never, where both sides have keys, or always. See docs/SECURITY.md.");
    static final Setting<SecurityMode> CLIENTS = Setting.choice("security.clients",
            new SecurityMode[] {SecurityMode.ACCEPTED, SecurityMode.REQUIRED}, SecurityMode::label,
            null, "The same for a member's clients; by default as `security`, and never stricter.");
    static final Setting<String> KEY = Setting.text("security.key", "a path", null,
            "The own private key, from `quorate keygen`. It is unused until you set `security`.");
    static final Setting<String> KEYS = Setting.text("security.keys", "a path", null,
            "The list of trusted keys; read again when it changes.");

    private SecuritySettings() {
    }

    /** Whether that key names a file. */
    static boolean isPath(final String key) {
        return key.equals(KEY.key()) || key.equals(KEYS.key());
    }

    /** Throws if a line contains a private key. Call it first, as other errors quote the line. */
    static void requireNoSecret(final SettingLine line) {
        if ((line.key() + line.text()).contains("x25519-private")) {
            throw new ConfigException("a private key does not belong in a file of settings; name"
                    + " the key's own file as " + KEY.key());
        }
    }

    /**
     * Loads the keyring from the files that the settings name; reads none with
     * {@code security = off}.
     *
     * @param given the text of each key that was set
     */
    public static Keyring read(final Map<String, String> given) {
        final SecurityMode mode = MODE.parse(given.getOrDefault(MODE.key(), MODE.defaultText()));
        try {
            final Keyring keyring = mode == SecurityMode.OFF ? off(given)
                    : Keyring.load(mode, path(KEY, given, mode), path(KEYS, given, mode));
            return given.containsKey(CLIENTS.key())
                    ? keyring.withClients(CLIENTS.parse(given.get(CLIENTS.key()))) : keyring;
        } catch (final KeyException e) {
            throw new ConfigException(e.getMessage(), e);
        }
    }

    private static Keyring off(final Map<String, String> given) {
        final boolean namesKeys = given.containsKey(KEY.key()) || given.containsKey(KEYS.key());
        return namesKeys && !given.containsKey(MODE.key()) ? Keyring.ofUnusedKeys() : Keyring.OFF;
    }

    /** Creates the error for a transport that cannot use the configured keys. */
    public static ConfigException notSealing(final String transport, final Keyring keyring) {
        return new ConfigException("transport = " + transport + " neither authenticates nor"
                + " encrypts, as security = " + keyring.members().label() + " demands; choose"
                + " aeron-udp, or set security = off");
    }

    /** With security on, throws unless the transport encrypts and this member's key is listed. */
    public static void requireUsable(final NodeConfig config, final Transport transport) {
        final Keyring keyring = config.keyring();
        if (!keyring.isOn()) {
            return;
        }
        if (!transport.isSealing()) {
            throw notSealing(config.wire().transport(), keyring);
        }
        final TrustedKey own = keyring.list().find(keyring.own().publicKey());
        if (own == null || own.memberId() != config.memberId()) {
            throw new ConfigException("the list of " + KEYS.key() + " does not have this member's"
                    + " key as member " + config.memberId() + "; correct " + KEY.key() + ", or "
                    + (own == null ? "add" : "replace the line of " + own.name() + " by") + " `"
                    + TrustedKey.member(keyring.own().publicKey(), "member" + config.memberId(),
                            config.memberId()) + "`");
        }
    }

    private static Path path(final Setting<String> setting, final Map<String, String> given,
            final SecurityMode mode) {
        if (!given.containsKey(setting.key())) {
            throw new ConfigException(setting.key() + " is missing; security = " + mode.label()
                    + " needs the files that docs/SECURITY.md tells how to make");
        }
        try {
            return Path.of(setting.parse(given.get(setting.key())));
        } catch (final InvalidPathException e) {
            throw new ConfigException(setting.key() + " is no path (" + e.getReason()
                    + "); for letters beyond ASCII set LC_ALL=C.UTF-8");
        }
    }
}
