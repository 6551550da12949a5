package io.quorate.port;

import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.Map;

/** Creates the settings of a transport for tests that need no keys. */
public final class KeylessSettings {
    private KeylessSettings() {
    }

    public static Settings of(final String name, final long clusterId, final int self,
            final List<Peer> members, final Map<String, String> options) {
        return of(name, clusterId, self, members, options, Settings.BODY_MAX);
    }

    public static Settings of(final String name, final long clusterId, final int self,
            final List<Peer> members, final Map<String, String> options, final int longestBody) {
        return new Settings(name, clusterId, self, members, options, longestBody, Keyring.OFF);
    }
}
